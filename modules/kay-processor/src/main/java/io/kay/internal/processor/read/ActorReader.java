package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.AlarmModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.IndexModel;
import io.kay.internal.processor.model.KeyModel;
import io.kay.internal.processor.model.OnlineMigration;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.Reach;
import io.kay.internal.processor.model.RequestModel;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Reads an actor type, and reports everything that is wrong with it. */
public final class ActorReader {

    private static final int MAX_PARTITIONS = 64;
    /** A group of such rows fills a chunk. */
    private static final int MAX_COLUMNAR_BYTES = 4096;

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final CommonChecks checks;
    private final Sources sources;
    private final HandlerReader handlers;
    private final PropertyReader properties;
    private final KeyReader keys;

    public ActorReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.checks = new CommonChecks(mirrors, diagnostics);
        this.sources = sources;
        this.handlers = new HandlerReader(mirrors, diagnostics, sources);
        this.properties = new PropertyReader(mirrors, diagnostics, sources);
        this.keys = new KeyReader(mirrors, diagnostics, sources);
    }

    /** The model, or empty after reporting why there is none. */
    public Optional<ActorModel> read(TypeElement type) {
        return read(type, type, Map.of());
    }

    /** Reports what keeps generated code from extending a plain class. */
    public void checkPlain(TypeElement type) {
        checkClass(type);
        var _ = constructors(type);
        var _ = handlers.read(new Members(mirrors, type));
    }

    /** Reads an actor type whose accessors and handlers stand in a base class; see {@link ActorModel}. */
    public Optional<ActorModel> read(TypeElement type, TypeElement base, Map<String, Reach> reaches) {
        if (type.getKind() != ElementKind.CLASS) {
            diagnostics.error(type, Names.display(type) + ": an actor type must be a class, not " + kind(type)
                    + "; declare: class " + type.getSimpleName());
            return Optional.empty();
        }
        int before = diagnostics.count();
        checkClass(type);
        if (base.equals(type)) {
            checkFields(type);
        }
        int partitions = partitions(type);
        List<ExecutableElement> constructors = constructors(type);
        Members members = new Members(mirrors, type, base);
        List<Handler> handled = handlers.read(members);
        List<Property> state = properties.read(members);
        Optional<KeyModel> key = keys.read(members, state, handled);
        List<AlarmModel> alarms = new ArrayList<>(new AlarmReader(mirrors, diagnostics, sources).read(members, state));
        new RequestReader(mirrors, diagnostics).check(type, handled, alarms);
        List<IndexModel> indexed = new IndexReader(mirrors, diagnostics, sources).read(base, members, state);
        if (diagnostics.count() > before) {
            return Optional.empty();
        }
        List<RowLayout.Field> hidden = new ArrayList<>();
        if (alarms.stream().anyMatch(AlarmModel::idle)) {
            hidden.add(AlarmModel.IDLE_FIELD);
        }
        if (handled.stream().anyMatch(handler -> handler.request().isPresent())) {
            hidden.addAll(List.of(RequestModel.TABLE, RequestModel.FORGET));
            alarms.add(RequestModel.ALARM);
        }
        OnlineMigration.all(mirrors, type).forEach(migration -> hidden.add(migration.mark()));
        return rows(type, state, hidden).map(rows -> new ActorModel(type, label(type), partitions,
                members.leavesIdOpen(), constructors.getFirst(), mirrors.traits(type), rows,
                mirrors.authority(type, Names.IN_BROWSER),
                mirrors.authority(type, Names.FROM_BROWSER), key, handled, alarms, indexed, base, reaches));
    }

    private static String kind(TypeElement type) {
        return switch (type.getKind()) {
            case ENUM -> "an enum";
            case RECORD -> "a record";
            case ANNOTATION_TYPE -> "an annotation";
            default -> "an interface";
        };
    }

    private void checkClass(TypeElement type) {
        String name = Names.display(type);
        if (type.getModifiers().contains(Modifier.FINAL)) {
            diagnostics.error(type,
                    name + ": an actor type cannot be final, because generated code extends it; remove final");
        }
        if (type.getModifiers().contains(Modifier.SEALED)) {
            diagnostics.error(type,
                    name + ": an actor type cannot be sealed, because generated code extends it; remove sealed");
        }
        checks.notGeneric(type, "an actor type", "a class");
        if (isInner(type)) {
            diagnostics.error(type, name + ": an actor type cannot be an inner class; make it static");
        }
        checks.notPrivate(type, "an actor type");
        if (mirrors.has(type, Names.FORMERLY) && !mirrors.isPlain(type)) {
            diagnostics.error(type, name + ": @Formerly does not rename an actor type; keep its old name in"
                    + " @ActorType(name = …), and annotate each message inside it");
        }
        if (!mirrors.isActorOfItself(type)
                && (!mirrors.isPlain(type) || mirrors.as(type.asType(), Names.ACTOR).isPresent())) {
            diagnostics.error(type, name + ": an actor type must implement Actor of itself; declare: implements Actor<"
                    + type.getSimpleName() + ">");
        }
    }

    private static boolean isInner(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement outer
                && (!type.getModifiers().contains(Modifier.STATIC) || isInner(outer));
    }

    private void checkFields(TypeElement type) {
        for (TypeElement declaring : mirrors.hierarchy(type)) {
            for (VariableElement field : ElementFilter.fieldsIn(declaring.getEnclosedElements())) {
                if (!field.getModifiers().contains(Modifier.FINAL)) {
                    String name = field.getSimpleName().toString();
                    String fieldType = mirrors.display(field.asType());
                    diagnostics.error(sources.reportable(field, type), Names.display(declaring) + "." + name
                            + ": a field that is not final would be shared by all instances; declare state: abstract "
                            + fieldType + " " + name + "() and abstract void " + name + "(" + fieldType + " value)");
                }
            }
        }
    }

    private int partitions(TypeElement type) {
        AnnotationMirror annotation = mirrors.annotation(type, Names.ACTOR_TYPE).orElseThrow();
        AnnotationValue value = mirrors.value(annotation, "partitions");
        int partitions = (Integer) value.getValue();
        if (partitions < 0 || partitions > MAX_PARTITIONS || Integer.bitCount(partitions) > 1) {
            diagnostics.error(type, annotation, value, Names.display(type) + ": partitions = " + partitions
                    + " is not a power of two from 1 to " + MAX_PARTITIONS
                    + "; use a power of two, or 0 for kay.partitions");
        }
        return partitions;
    }

    private Optional<RowLayout> rows(TypeElement type, List<Property> state, List<RowLayout.Field> hidden) {
        AnnotationMirror annotation = mirrors.annotation(type, Names.ACTOR_TYPE).orElseThrow();
        AnnotationValue value = mirrors.value(annotation, "layout");
        boolean columnar = value.getValue() instanceof VariableElement layout
                && layout.getSimpleName().contentEquals("COLUMNS");
        RowLayout rows = RowLayout.of(state, hidden, columnar);
        if (columnar && mirrors.has(type, Names.IN_BROWSER)) {
            diagnostics.error(type, annotation, value,
                    Names.display(type) + ": instances in pages cannot be stored in columns; remove layout = COLUMNS");
            return Optional.empty();
        }
        if (columnar && rows.stride() > MAX_COLUMNAR_BYTES) {
            diagnostics.error(type, annotation, value, Names.display(type) + ": a row takes " + rows.stride()
                    + " bytes, but columns hold at most " + MAX_COLUMNAR_BYTES
                    + "; remove @MaxLength from long texts, or remove layout = COLUMNS");
            return Optional.empty();
        }
        return Optional.of(rows);
    }

    private List<ExecutableElement> constructors(TypeElement type) {
        List<ExecutableElement> constructors = mirrors.isPlain(type) ? Members.eligibleConstructors(type)
                : ElementFilter.constructorsIn(type.getEnclosedElements());
        String name = Names.display(type);
        if (mirrors.isPlain(type) && constructors.size() != 1) {
            diagnostics.error(type, name + ": kay cannot tell which constructor to call; annotate exactly one with"
                    + " @Autowired, or add one without parameters");
            return constructors;
        } else if (constructors.size() > 1) {
            diagnostics.error(constructors.get(1), name + ": an actor type has one constructor, not "
                    + constructors.size() + "; keep one");
            return constructors;
        }
        for (ExecutableElement constructor : constructors) {
            if (constructor.getModifiers().contains(Modifier.PRIVATE) && !mirrors.isPrivate(type)) {
                diagnostics.error(constructor, name + ": the constructor cannot be private; remove private");
            }
            checks.throwsNothingChecked(constructor, "the constructor", constructor, name);
        }
        return constructors;
    }

    private String label(TypeElement type) {
        AnnotationMirror annotation = mirrors.annotation(type, Names.ACTOR_TYPE).orElseThrow();
        String name = (String) mirrors.value(annotation, "name").getValue();
        return name.isEmpty() ? type.getSimpleName().toString() : name;
    }
}
