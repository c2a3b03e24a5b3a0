package io.kay.internal.processor.read;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;

import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.OnlineMigration;
import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.model.Reach;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Reads the fields and public methods of a plain actor class. Their types are checked later, in the class that is generated around it. */
public record PlainReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {

    /** A field becomes an accessor of its name, and a parameter a component. */
    private static final Set<String> RESERVED =
            Set.of("clone", "equals", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

    /** The model, which counts only if no mistake was reported. */
    public PlainModel read(TypeElement type) {
        if (mirrors.has(type, Names.IN_BROWSER)) {
            diagnostics.error(type, Names.display(type)
                    + ": a type that lives in pages cannot be a plain class; make it abstract, with accessors");
        }
        Members members = new Members(mirrors, type);
        List<PlainField> fields = PlainFieldReader.all(mirrors, members);
        Set<String> names = members.abstractMethods()
                .stream()
                .map(method -> method.getSimpleName().toString())
                .collect(Collectors.toCollection(HashSet::new));
        for (PlainField field : fields) {
            report(field.element(), type, names.add(field.name()) ? mistake(field, members)
                    : "a supertype or an accessor has state of this name; rename one");
        }
        mirrors.hierarchy(type)
                .forEach(declaring -> ElementFilter.fieldsIn(declaring.getEnclosedElements())
                        .forEach(field -> checkShared(field, type)));

        List<ExecutableElement> calls =
                members.all().stream().filter(method -> isCall(mirrors, method, members)).toList();
        Set<String> records = new HashSet<>();
        for (ExecutableElement call : calls) {
            report(call, type, records.add(PlainModel.record(call)) ? mistake(call, members)
                    : "a handler cannot be overloaded, as stored messages have only its name; rename one, or remove public");
        }
        List<ExecutableElement> handlers =
                Stream.of(calls, members.handlers(), members.alarmHandlers(),
                        OnlineMigration.methods(mirrors, type)).flatMap(List::stream).distinct().toList();
        Map<String, Reach> reaches = new HashMap<>();
        for (ExecutableElement handler : handlers) {
            new HandlerCheck(mirrors, diagnostics).checkCallable(handler, type, sources.reportable(handler, type));
            var trees = mirrors.trees();
            Reach reach =
                    trees == null ? Reach.UNKNOWN
                            : new ReachScanner(trees, mirrors, type, List.of(), fields).of(handler);
            if (mirrors.has(handler, Names.SPAWN)) { // a birth first stores the initial value of each field
                reach = reach.writing(fields.stream().filter(PlainField::hasSetter).map(PlainField::name).toList());
            }
            reaches.merge(Names.WRAPPER + handler.getSimpleName(), reach, (_, _) -> Reach.UNKNOWN);
        }
        for (ExecutableElement method : members.all()) {
            if (method.getSimpleName().contentEquals("clone") && method.getParameters().isEmpty()) {
                report(method, type, "kay copies the objects of a plain class itself; rename this method");
            }
            if (method.getSimpleName().contentEquals("id") && method.getParameters().isEmpty()
                    && !method.getModifiers().contains(Modifier.PRIVATE) && members.becomesActor()
                    && !mirrors.is(method.getReturnType(), Names.ID) && names.contains("id")) {
                report(method, type, "in a class with traits, id() returns kay's Id; rename this method to getId");
            }
            if (method.getModifiers().contains(Modifier.FINAL)
                    && Collections.disjoint(method.getModifiers(), Set.of(Modifier.PRIVATE, Modifier.STATIC))) {
                report(method, type,
                        "a method of a plain class cannot be final, as it would run on a reference; remove final");
            }
        }
        PlainModel model = new PlainModel(members, fields, calls, handlers, reaches);
        new MigrationCheck(mirrors, diagnostics, sources).check(model);
        return model;
    }

    /** Refuses the annotations of a message on a method that stands for none, where they would do nothing. */
    public void checkPlacement(TypeElement type) {
        new MigrationCheck(mirrors, diagnostics, sources).checkPlacement(type);
        for (ExecutableElement method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            boolean marked = Stream.<Element>concat(Stream.of(method), method.getParameters().stream())
                    .anyMatch(each -> !PlainModel.annotations(each, "Caller", "Essential", "FromBrowser", "MayBeStale")
                            .isEmpty()
                            || (mirrors.has(each, RequestReader.REQUEST_ID) && !isTransactionOfBean(method, type)));
            if (marked && (!method.getModifiers().contains(Modifier.PUBLIC) || mirrors.has(method, Names.RECEIVE)
                    || (mirrors.has(type, Names.ACTOR_TYPE) && !mirrors.isPlain(type)))) {
                report(method, type,
                        "only a public method of a plain class takes the annotations of a message; make it public, or move them to its record");
            }
        }
    }

    /** Such a method has a request id for its whole transaction, which the application's start checks. */
    private boolean isTransactionOfBean(ExecutableElement method, TypeElement type) {
        ClassName transactional = ClassName.get("org.springframework.transaction.annotation", "Transactional");
        return !mirrors.has(type, Names.ACTOR_TYPE) && !method.getModifiers().contains(Modifier.PRIVATE)
                && (mirrors.has(method, transactional) || mirrors.has(type, transactional));
    }

    private void report(Element member, TypeElement type, String mistake) {
        if (!mistake.isEmpty()) {
            diagnostics.error(sources.reportable(member, type), Members.path(member) + ": " + mistake);
        }
    }

    private String mistake(PlainField field, Members members) {
        VariableElement element = field.element();
        TypeMirror type = members.valueType(element);
        Optional<String> injection = element.getAnnotationMirrors()
                .stream()
                .map(mirror -> mirror.getAnnotationType().asElement().getSimpleName().toString())
                .filter(Set.of("Autowired", "Value", "Inject", "Resource")::contains)
                .findFirst();
        if (injection.isPresent()) {
            return "a field that is not final is state, so @" + injection.get()
                    + " does not apply; make it final, and set it in the constructor";
        } else if (!element.getModifiers().contains(Modifier.PRIVATE)
                && !(element.getModifiers().contains(Modifier.PROTECTED)
                        && !Members.declaring(element).equals(members.type()))) {
            return "state must be private, as a reference has none that a caller could read; add private"
                    + (Members.declaring(element).equals(members.type()) ? "" : " or protected");
        } else if (element.getModifiers().contains(Modifier.TRANSIENT)) {
            return "each field that is not final is stored; remove transient, or keep the object in an External";
        } else if (RESERVED.contains(field.name())) {
            return "state cannot have the name of a method of Object; rename it";
        } else if (field.name().equals("id") && !mirrors.has(element, Names.KEY)
                && !(field.kind() == PlainField.Kind.OWN_ID
                        && field.arguments().equals(List.of(ClassName.get(members.type()))))) {
            return "a field of this name identifies the instance; add @Key, and @GeneratedKey if kay is to choose it."
                    + " For the id that kay gives each instance, declare it as Id<" + Names.display(members.type())
                    + ">";
        } else if (mirrors.has(element, KeyReader.GENERATED)) {
            return mistakeOfGenerated(field);
        } else if (type.getKind() == TypeKind.DECLARED && GrowingKind.of(ClassName.get(mirrors.element(type)))
                .filter(kind -> kind != GrowingKind.EXTERNAL)
                .isPresent()) {
            return mirrors.display(type) + " is for accessors; use a List, Set or Map";
        } else if (field.isView() && (field.arguments().isEmpty()
                || field.arguments().stream().anyMatch(WildcardTypeName.class::isInstance))) {
            return mirrors.display(type) + " does not say what it holds; name its type arguments";
        }
        boolean hasKeys = !field.hasKeysAsTexts()
                || new ShapeProbe(mirrors, members.type())
                        .isKeyOfMap(((DeclaredType) type).getTypeArguments().getFirst());
        return hasKeys && field.storedType().isPresent() ? ""
                : mirrors.display(type)
                        + " has keys that a stored map cannot have; use String, a whole number, an enum,"
                        + " UUID, the Id of one actor type or a class of java.time";
    }

    private String mistakeOfGenerated(PlainField key) {
        Object from = mirrors.value(mirrors.annotation(key.element(), KeyReader.GENERATED).orElseThrow(), "from")
                .getValue();
        long first = from instanceof Number number ? number.longValue() : 1;
        long last = key.type().box().equals(TypeName.INT.box()) ? Integer.MAX_VALUE : (1L << 53) - 1;
        return switch (key.type().box().toString()) {
            case "java.lang.Long", "java.lang.Integer" ->
                first >= 1 && first <= last ? "" : "from = " + first + " is out of range; use 1 to " + last;
            case "java.util.UUID", "java.lang.String" -> first == 1 ? "" : "a generated UUID is random; remove from";
            default -> "kay cannot generate a " + mirrors.display(key.mirror()) + "; use long, int, UUID or String";
        };
    }

    /** Checks a field that is final or static, and so belongs to no instance. */
    private void checkShared(VariableElement field, TypeElement type) {
        boolean isFinal = field.getModifiers().contains(Modifier.FINAL);
        if (field.getModifiers().contains(Modifier.STATIC)) {
            report(field, type,
                    isFinal ? "" : "all instances and all workers would share this field; remove static, or add final");
        } else if (isFinal && looksLikeState(field)) {
            report(field, type,
                    "all instances would share this field, and nothing would store it; remove final, or add static if it is a constant");
        }
    }

    private boolean looksLikeState(VariableElement field) {
        return mirrors.is(field.asType(), Names.WORLD) || mirrors.is(field.asType(), Names.ALARM)
                || !PlainModel.annotations(field, PlainField.ANNOTATIONS).isEmpty();
    }

    /** Whether a method of a plain class gets a record, and can be called through references. */
    public static boolean isCall(Mirrors mirrors, ExecutableElement method, Members members) {
        if (members.isHandler(method) || mirrors.has(method, Names.ON_ALARM)
                || new PlainAccessors(mirrors, members.type()).isOfNoValue(method)) {
            return false;
        }
        Set<Modifier> modifiers = method.getModifiers();
        Stream<TypeElement> foreign = Stream.concat(
                mirrors.traits(members.type()).stream().flatMap(trait -> mirrors.hierarchy(trait).stream()),
                Stream.of(mirrors.elements().getTypeElement("java.lang.Object")));
        return mirrors.has(method, Names.SPAWN) || (modifiers.contains(Modifier.PUBLIC)
                && !modifiers.contains(Modifier.STATIC) && !modifiers.contains(Modifier.ABSTRACT)
                && foreign.flatMap(each -> ElementFilter.methodsIn(each.getEnclosedElements()).stream())
                        .noneMatch(other -> other.equals(method)
                                || mirrors.elements().overrides(method, other, members.type())));
    }

    private String mistake(ExecutableElement call, Members members) {
        List<String> parameters =
                call.getParameters().stream().map(parameter -> parameter.getSimpleName().toString()).toList();
        boolean birth = mirrors.has(call, Names.SPAWN);
        if (!call.getTypeParameters().isEmpty()) {
            return "a public method is a handler, which cannot be generic; name the types, or remove public";
        } else if (mirrors.recordsIn(members.type())
                .stream()
                .anyMatch(record -> record.getSimpleName().contentEquals(PlainModel.record(call))
                        && MessageDeclaration.of(record, mirrors).isPresent())) {
            return "its message has the name of the record " + PlainModel.record(call)
                    + "; remove that record, rename one of them, or annotate the method with @Receive";
        } else if (!sources.contains(Members.declaring(call)) && parameters.contains("arg0")) {
            return "stored messages need the names of its parameters; compile " + Names.display(Members.declaring(call))
                    + " with -parameters";
        } else if (!Collections.disjoint(parameters, RESERVED)) {
            return "a parameter cannot have the name of a method of Object; rename it";
        } else if (call.getParameters().stream().anyMatch(parameter -> mirrors.is(parameter.asType(), Names.WORLD))) {
            return "its callers have no World; declare a field: private World world";
        } else if (mirrors.has(call, Names.ANSWERS_LATER) && (call.getReturnType().getKind() == TypeKind.VOID
                || mirrors.is(call.getReturnType(), Names.FATE))) {
            return "a method with @AnswersLater has the type of its answer; let it return a value, such as a boolean";
        } else if (birth && (call.getReturnType().getKind() != TypeKind.VOID
                || !call.getModifiers().contains(Modifier.PUBLIC))) {
            return "a @Spawn method is called from outside, and has no answer; declare it public void";
        } else if (birth && members.key().filter(key -> mirrors.has(key, KeyReader.GENERATED)).isPresent()
                && call.getParameters().stream().anyMatch(each -> mirrors.has(each, RequestReader.REQUEST_ID))) {
            return "the request id of a birth goes to create(keyClass, request, call); remove that parameter";
        } else if (birth
                && members.key().filter(key -> parameters.contains(key.getSimpleName().toString())).isPresent()) {
            return "kay sets the key from of(key) before this method runs; remove that parameter";
        }
        return "";
    }
}
