package io.kay.internal.processor.write.plain;

import static io.kay.internal.processor.model.PlainModel.annotations;
import static io.kay.internal.processor.model.PlainModel.join;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.OnlineMigration;
import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.model.Reach;
import io.kay.internal.processor.read.Converters;
import io.kay.internal.processor.read.MaxLengths;
import io.kay.internal.processor.read.PlainAccessors;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Nullness;

/**
 * Writes {@code Wallet__Plain}, a class with accessors and records around the plain class {@code Wallet}. The next round of the processor
 * treats it as it treats any actor type, so both styles have the same rows and messages. The source names each class in full, as the record of a
 * method may have any simple name. The engine's package {@code io.kay.internal.dispatch.plain} explains why no call
 * sees another instance.
 */
public final class PlainWriter {

    /** With the statements of more fields, a handler could grow to a size that HotSpot does not compile. */
    private static final int MOST_IN_HANDLER = 48;

    private final Mirrors mirrors;
    private final PlainModel actor;
    private final ClassName name;
    private final CallCode calls;
    private final MigrationCode migrations;
    private final ValidationCode validation;
    private final MissingInstanceCode missing;
    private final List<FieldCode> fields;
    private final List<Integer> numbers;

    public PlainWriter(Mirrors mirrors, PlainModel actor, Map<ExecutableElement, String> refusalsOfMissing) {
        this.mirrors = mirrors;
        this.actor = actor;
        this.name = Names.plain(actor.name());
        this.calls = new CallCode(mirrors, actor);
        this.migrations = new MigrationCode(mirrors, actor);
        this.validation = new ValidationCode(mirrors, actor);
        this.missing = new MissingInstanceCode(mirrors, refusalsOfMissing, ownId());
        this.fields = actor.fields()
                .stream()
                .map(field -> new FieldCode(field, name.simpleName(), validation.checksState(), hasLooseBounds(field)))
                .toList();
        this.numbers = IntStream.range(0, actor.handlers().size()).boxed().toList();
    }

    private boolean hasLooseBounds(PlainField field) {
        return field.isStored() && MaxLengths.areBeyondLayout(new StateValues(mirrors, actor.type()),
                field.isView() && !field.arguments().isEmpty()
                        ? ((DeclaredType) field.mirror()).getTypeArguments().getLast()
                        : field.mirror());
    }

    public String write() {
        String annotations = join(Names.generatedAnnotations(mirrors, actor.type()), "\n", AnnotationSpec::toString)
                .replace("\"all\"", "\"all\", \"cast\", \"overloads\", \"rawtypes\", \"unchecked\", \"varargs\"");
        String body = calls.members() + objects() + accessors() + join(fields, "", FieldCode::members) + transfers()
                + join(numbers, "", this::handler)
                + join(actor.calls(), "", call -> new EntranceCode(mirrors, actor, call).members())
                + calls.firstUse().map(birth -> validation.firstUse(birth, missing.atBirth())).orElse("")
                + missing.members() + validation.members(fields, ownId())
                + migrations.members() + instance();
        return (name.packageName().isEmpty() ? "" : "package " + name.packageName() + ";\n\n") + annotations + "\n"
                + new Converters(mirrors).repeat(actor.type())
                + (mirrors.isPublic(actor.type()) ? "public " : "") + "abstract class " + name.simpleName() + " {\n\n"
                + body.indent(4) + "}\n";
    }

    private String bits(Predicate<PlainField> which) {
        return actor.fields().stream().filter(which).mapToLong(PlainField::bit).reduce(0, (a, b) -> a | b) + "L";
    }

    /**
     * A handler whose fields hold objects gets a new object for each call, which the JIT can remove. If the constructor cannot run
     * again, it keeps a copy of the template until the turn ends. So no erased value stays on the heap, and the next copy is young,
     * which makes storing a reference in it cheap.
     */
    private String objects() {
        List<? extends TypeMirror> beans = actor.members().signature(actor.constructor()).getParameterTypes();
        List<Integer> places = IntStream.range(0, beans.size()).boxed().toList();
        return """

                private static final io.kay.internal.dispatch.plain.ClassScan SCAN$ = io.kay.internal.dispatch.plain.ClassScan.of(#actor.class);
                private static final java.lang.invoke.MethodHandles.Lookup LOOKUP$ = java.lang.invoke.MethodHandles.lookup();
                private static final Access$ ACCESS$ = io.kay.internal.dispatch.plain.FieldAccess.of(LOOKUP$, #actor.class, Access$.class);
                private static final long OBJECTS$ = #objects;
                private static final long MUTABLE$ = #mutable;

                interface Access$ {
                #access}

                private final io.kay.internal.dispatch.plain.CallScope scope$ = new io.kay.internal.dispatch.plain.CallScope();
                private final Instance$ initial$;
                private final Instance$ template$;
                #beans/** Whether nobody reads what the running handler returns. */
                boolean unasked$;

                #class(#parameters) {
                #keepBeans    initial$ = #initial;
                    Instance$ it = template$ = initial$.copy$();
                    it.row$ = this;
                #clear#copies}

                private Instance$ new$() {
                    Instance$ it = new Instance$(#passBeans);
                    it.row$ = this;
                    return it;
                }

                io.kay.Id<#actor> #id() { throw new java.lang.AssertionError("The flyweight overrides this"); }

                final void leave$() {
                #drops}
                """
                .replace("#actor", actor.name().toString())
                .replace("#access", join(fields, "", FieldCode::access).indent(4))
                .replace("#objects", bits(PlainField::holdsObject))
                .replace("#mutable", bits(PlainField::isMutable))
                .replace("#beans",
                        join(places, "", i -> "private final " + TypeName.get(beans.get(i)) + " bean$" + i + ";\n"))
                .replace("#class", name.simpleName())
                .replace("#parameters", actor.parameters(actor.constructor()))
                .replace("#keepBeans", join(places, "", "    bean$%1$s = p%1$s;\n"::formatted))
                .replace("#initial",
                        migrations.unlessBlank() + "new Instance$(" + PlainModel.arguments(actor.constructor()) + ")")
                .replace("#clear", join(fields, "", FieldCode::clear).indent(4))
                .replace("#copies", join(numbers, "", "    own$%s = it.copy$();\n"::formatted))
                .replace("#passBeans", join(places, ", ", "bean$%s"::formatted))
                .replace("#id", ownId())
                .replace("#drops", join(numbers, "", "    if (USE$%1$s.uses(OBJECTS$)) own$%1$s = null;\n"::formatted));
    }

    /** The name of the method that returns the instance's {@code Id}. It gives way to the accessor of a key. */
    private String ownId() {
        return actor.members().key().filter(key -> key.getSimpleName().contentEquals("id")).isPresent() ? "id$" : "id";
    }

    /** The accessors of traits, each once, with the annotations of all its declarations. */
    private String accessors() {
        Map<String, Set<String>> declared = new LinkedHashMap<>();
        for (ExecutableElement accessor : actor.members().abstractMethods()) {
            Set<String> marks =
                    declared.computeIfAbsent(header(accessor, accessor.getSimpleName()), _ -> new LinkedHashSet<>());
            PlainField.ANNOTATIONS.forEach(mark -> marks.add(annotations(accessor, mark)));
            marks.add(Nullness.mark(accessor, accessor.getReturnType()));
        }
        return join(List.copyOf(declared.entrySet()), "",
                each -> String.join("", each.getValue()) + "abstract " + each.getKey() + ";\n");
    }

    private String header(ExecutableElement method, CharSequence as) {
        return actor.result(method) + " " + as + "(" + actor.parameters(method) + ")";
    }

    /** Moves all fields that a handler uses. A handler has code of its own for those that its source names. */
    private String transfers() {
        return """

                private void born$(Instance$ it) {
                %s}

                private void loadAll$(Instance$ it, io.kay.World world, io.kay.internal.dispatch.plain.FieldUse use) {
                %s}

                private void storeAll$(Instance$ it, io.kay.internal.dispatch.plain.FieldUse use) {
                %s}

                private long holders$(Instance$ it, io.kay.internal.dispatch.plain.FieldUse use) {
                    long holders = 0;
                %s    return holders;
                }

                /** A panic shows the instance as its handler left it. The handler's exception counts, even if that cannot be stored. */
                private void threw$(Instance$ it, io.kay.internal.dispatch.plain.FieldUse use, java.lang.Throwable thrown) {
                    try {
                        if (io.kay.internal.dispatch.plain.CallScope.carriesViews(thrown)) {
                %s        }
                        storeAll$(it, use);
                    } catch (java.lang.RuntimeException | java.lang.OutOfMemoryError _) {
                    }
                }
                """
                .formatted(join(fields, "", FieldCode::initialize).indent(4), loads().indent(4),
                        (FieldCode.MASKS + stores(_ -> true, code -> "out$" + code.field().name() + "(it, use);\n"))
                                .indent(4),
                        join(fields, "", FieldCode::noteIfHolder).indent(4),
                        join(fields, "", FieldCode::detach).indent(12));
    }

    private String loads() {
        return join(actor.fields(), "", field -> "in$" + field.name() + "(it, world, use);\n");
    }

    private String stores(Predicate<PlainField> which, Function<FieldCode, String> store) {
        List<FieldCode> stored =
                fields.stream().filter(code -> code.field().isStored() && which.test(code.field())).toList();
        return join(stored, "", FieldCode::detachIfReplaced) + join(stored, "", store);
    }

    /**
     * The JIT removes a new object, with the ids and views in it, only if no method that it leaves out gets that object.
     * It may have stopped inlining once the user's method returns, so the statements for the fields stand here. The ids
     * and views are made before the object and set first, or the JIT would reckon with null in their fields.
     */
    private String handler(int number) {
        ExecutableElement method = actor.handlers().get(number);
        Reach reach = actor.reaches().getOrDefault(Names.WRAPPER + method.getSimpleName(), Reach.UNKNOWN);
        boolean few = reach.used().size() <= MOST_IN_HANDLER;
        Predicate<PlainField> used = field -> few && reach.used().contains(field.name());
        Predicate<PlainField> written = field -> few && reach.written().contains(field.name());
        Optional<OnlineMigrationCode> online = OnlineMigration.of(mirrors, method).map(OnlineMigrationCode::new);
        Signature signature = online.isPresent() ? ofOnline(online.get(), number)
                : actor.calls().contains(method) ? ofCall(method) : ofMarked(method, number);
        boolean returns = !actor.result(method).equals(TypeName.VOID);
        List<FieldCode> loaded = fields.stream()
                .filter(code -> used.test(code.field()))
                .sorted(Comparator.comparing(code -> !code.field().holdsObject()))
                .toList();
        return """

                private static final io.kay.internal.dispatch.plain.FieldUse USE$#number =
                        SCAN$.use("#method", Definition$.FIELDS$).changing(MUTABLE$);
                private static final boolean NEW$#number =
                        (USE$#number.open() || USE$#number.uses(OBJECTS$)) && SCAN$.hasTrivialConstructor();
                private Instance$ own$#number;

                #start on$#method(#parametersio.kay.World world) {#forgetChanges#prologue
                    io.kay.internal.dispatch.plain.FieldUse use = USE$#number;
                    #masks    boolean open = use.open(), all = ((reads | writes) & #unnamed) != 0;
                #reads    Instance$ it = NEW$#number ? new$() : open ? template$.copy$() : own$#number;
                    if (((reads | writes) & OBJECTS$) != 0 && it == null) it = own$#number = template$.copy$();
                    try {
                        if (all) {
                            loadAll$(it, world, use);
                        } else {
                #loads        }#result
                        try {
                            #call;#checkResult
                        } catch (java.lang.Throwable thrown) {
                            threw$(it, use, thrown);
                            throw thrown;
                        }#noteChanges
                        if ((writes & #unassigned) != 0) {
                            storeAll$(it, use);
                        } else {
                #stores        }#checkState
                        #end
                    } finally {
                        if (((reads | writes) & #scoped) != 0) scope$.end();
                        if (open) it.row$ = null;
                    }
                }
                """.replace("#number", String.valueOf(number))
                .replace("#method", method.getSimpleName())
                .replace("#masks", FieldCode.MASKS)
                .replace("#unnamed", bits(used.negate()))
                .replace("#unassigned", bits(written.negate()))
                .replace("#scoped", bits(PlainField::changesInPlace))
                .replace("#forgetChanges", missing.beforeCall(method) + validation.beforeCall(method))
                .replace("#checkResult", validation.afterReturn(method))
                .replace("#noteChanges", validation.beforeStores())
                .replace("#checkState",
                        online.isPresent() ? "" : validation.afterStores(method) + missing.afterStores(method))
                .replace("#parameters", signature.parameters)
                .replace("#prologue", calls.isBirth(method) ? "\n    born$(initial$);"
                        : online.map(OnlineMigrationCode::prologue).orElse(""))
                .replace("#reads", join(loaded, "", FieldCode::readIfUsed).indent(4))
                .replace("#loads", join(loaded, "", FieldCode::setIfUsed).indent(12))
                .replace("#result", returns ? "\n        " + actor.result(method) + " result;" : "")
                .replace("#call", returns ? "result = " + signature.call : signature.call)
                .replace("#stores", stores(written, FieldCode::storeIfWritten).indent(12))
                .replace("#end", signature.end)
                .replace("#start", signature.start); // last, as its annotations may have any text
    }

    /** What differs between the handlers of public methods, of records and of alarms. Each parameter is followed by a comma. */
    private record Signature(String start, String parameters, String call, String end) {}

    private Signature ofCall(ExecutableElement method) {
        String record = PlainModel.record(method);
        String call = "it." + method.getSimpleName() + "("
                + join(method.getParameters(), ", ", parameter -> "message." + parameter.getSimpleName() + "()") + ")";
        if (calls.isBirth(method)) {
            return new Signature("@io.kay.annotation.Spawn void", record + " message, ", call, "");
        }
        String start = (mirrors.has(method, Names.ANSWERS_LATER) ? "private " : "@io.kay.annotation.Receive ")
                + calls.answer(method);
        if (actor.result(method).equals(Names.FATE)) { // only a handler with a handle can both answer and die
            return new Signature(start, record + " message, io.kay.Answer<io.kay.Fate> answer, ", call,
                    "if (!io.kay.internal.message.AnswerHandles.isUnasked(answer)) world.answer(answer, result);"
                            + " return result;");
        }
        return new Signature(start, record + " message, ", copied(call, method, name.nestedClass(record)),
                actor.result(method).equals(TypeName.VOID) ? "return true;" : "return result;");
    }

    private Signature ofOnline(OnlineMigrationCode migration, int number) {
        TypeName result = actor.result(migration.method());
        return new Signature("@io.kay.annotation.Receive " + result, migration.parameters(),
                "it.call$" + number + "()", result.equals(TypeName.VOID) ? "" : "return result;");
    }

    private Signature ofMarked(ExecutableElement method, int number) {
        StringBuilder parameters = new StringBuilder();
        List<String> arguments = new ArrayList<>();
        List<? extends TypeMirror> types = actor.members().signature(method).getParameterTypes();
        for (TypeMirror type : types) {
            arguments.add(mirrors.is(type, Names.WORLD) ? "world" : "p" + arguments.size());
            parameters
                    .append(mirrors.is(type, Names.WORLD) ? "" : TypeName.get(type) + " " + arguments.getLast() + ", ");
        }
        String call = "it.call$" + number + "(" + String.join(", ", arguments) + ")";
        return new Signature(annotations(method, "OnAlarm", "Receive", "Spawn") + actor.result(method),
                parameters.toString(),
                mirrors.has(method, Names.RECEIVE)
                        ? copied(call, method, ClassName.get(mirrors.element(types.getFirst())))
                        : call,
                actor.result(method).equals(TypeName.VOID) ? "" : "return result;");
    }

    /** The engine reads an answer after its call, when the views in it no longer work. */
    private String copied(String call, ExecutableElement method, ClassName question) {
        TypeName result = actor.result(method);
        return result.isPrimitive() || result.equals(TypeName.VOID) || result.equals(Names.FATE)
                || actor.fields().stream().noneMatch(PlainField::isView) ? call
                        : "unasked$ ? " + call + " : io.kay.internal.dispatch.plain.CallScope.copy("
                                + Names.codec(question)
                                + ".INSTANCE, "
                                + call + ")";
    }

    /** The object that handlers run on. The code of traits finds the row through it, and its id by the interface {@code Actor}. */
    private String instance() {
        boolean becomesActor = actor.members().becomesActor();
        Stream<String> accessors = actor.members()
                .abstractMethods()
                .stream()
                .map(method -> "@java.lang.Override public "
                        + delegate(method, method.getSimpleName(), validation.receiverOf(method)))
                .distinct();
        Stream<String> marked = numbers.stream()
                .skip(actor.calls().size())
                .map(number -> delegate(actor.handlers().get(number), "call$" + number, "this."));
        String id = becomesActor || actor.members().leavesIdOpen()
                ? "@java.lang.Override public io.kay.Id<" + actor.name() + "> id() { return row$()." + ownId()
                        + "(); }\n"
                : "";
        return """

                static final class Instance$ extends %1$s implements java.lang.Cloneable%2$s {
                    %3$s row$;
                %4$s
                    Instance$(%5$s) { super(%6$s); }

                    Instance$ copy$() {
                        try {
                            return (Instance$) super.clone();
                        } catch (java.lang.CloneNotSupportedException e) {
                            throw new java.lang.AssertionError(e);
                        }
                    }

                    private %3$s row$() {
                        if (row$ == null) throw io.kay.internal.dispatch.plain.CallScope.kept("%7$s");
                        return row$;
                    }

                %8$s}
                """.formatted(actor.name(), becomesActor ? ", io.kay.Actor" : "", name.simpleName(),
                join(fields, "", FieldCode::memory).indent(4), actor.parameters(actor.constructor()),
                PlainModel.arguments(actor.constructor()), Names.display(actor.type()),
                (id + guardedSetters() + migrations.ofInstance()
                        + Stream.concat(accessors, marked).collect(Collectors.joining())).indent(4));
    }

    /** A handler may call the setter of its key too, perhaps through a mapper. */
    private String guardedSetters() {
        return join(actor.members().all().stream().filter(actor.members()::canOverride).toList(), "", method -> {
            String guard = new PlainAccessors(mirrors, actor.type()).guard(method);
            return guard.isEmpty() || method.getModifiers().contains(Modifier.ABSTRACT)
                    || !method.getThrownTypes().isEmpty() ? ""
                            : "@java.lang.Override public "
                                    + delegate(method, method.getSimpleName(), "super.").replace("{ ", "{ " + guard);
        });
    }

    private String delegate(ExecutableElement method, CharSequence as, String target) {
        return header(method, as) + " { " + (actor.result(method).equals(TypeName.VOID) ? "" : "return ") + target
                + method.getSimpleName() + "(" + PlainModel.arguments(method) + "); }\n";
    }
}
