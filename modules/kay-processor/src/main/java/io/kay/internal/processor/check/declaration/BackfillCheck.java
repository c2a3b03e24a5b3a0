package io.kay.internal.processor.check.declaration;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.read.Converters;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Reports a {@code @Backfill} that the engine would refuse or ignore. The engine reads that annotation itself
 * ({@code BackfillValue}), and only when it converts stored state, which may first happen in production.
 */
public final class BackfillCheck implements Check<TypeElement> {

    private static final ClassName BACKFILL = ClassName.get("io.kay.upgrade", "Backfill");

    /** By the name of a type; a box has that of its primitive. */
    private static final Map<String, Form> FORMS = Map.ofEntries(
            Map.entry("boolean", new Form("true or false", text -> text.matches("true|false"))),
            Map.entry("char", new Form("one character", text -> text.length() == 1)),
            Map.entry("byte", Form.parsed("a whole number from -128 to 127", Byte::parseByte)),
            Map.entry("short", Form.parsed("a whole number from -32768 to 32767", Short::parseShort)),
            Map.entry("int", Form.parsed("a whole number that fits, such as 1000", Integer::parseInt)),
            Map.entry("long", Form.parsed("a whole number that fits, such as 1000", Long::parseLong)),
            Map.entry("float", Form.parsed("a number such as 1.5", Float::parseFloat)),
            Map.entry("double", Form.parsed("a number such as 1.5", Double::parseDouble)),
            Map.entry("java.math.BigDecimal", Form.parsed("a number such as 19.90", BigDecimal::new)),
            Map.entry("java.time.Instant", Form.parsed("a time such as 2026-03-01T10:00:00Z", Instant::parse)),
            Map.entry("java.time.LocalDate", Form.parsed("a date such as 2026-03-01", LocalDate::parse)),
            Map.entry("java.time.Duration",
                    new Form("a whole number and one of ms, s, m, h and d, such as 30m",
                            text -> text.matches("-?\\d{1,14}(ms|s|m|h|d)") || parses(Duration::parse, text))),
            Map.entry("java.util.UUID", new Form("all 36 characters of a UUID",
                    text -> parses(UUID::fromString, text)
                            && UUID.fromString(text).toString().equalsIgnoreCase(text))));

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;

    /** What the text for a type looks like. */
    private record Form(String advice, Predicate<String> accepts) {

        static Form parsed(String advice, Consumer<String> parser) {
            return new Form(advice, text -> parses(parser, text));
        }
    }

    public BackfillCheck(Mirrors mirrors, Diagnostics diagnostics) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    private static boolean parses(Consumer<String> parser, String text) {
        try {
            parser.accept(text);
            return true;
        } catch (IllegalArgumentException | DateTimeException e) {
            return false;
        }
    }

    /** Checks the members of any class. */
    @Override
    public void check(TypeElement type) {
        for (RecordComponentElement component : type.getRecordComponents()) {
            text(component).or(() -> text(component.getAccessor()))
                    .flatMap(text -> problem(text, component.asType(), List.of(component, component.getAccessor())))
                    .ifPresent(problem -> diagnostics.error(mirrors.field(type, component),
                            Names.display(type) + "." + component.getSimpleName() + ": " + problem));
        }
        // The fields of an actor are checked as its generated getters.
        if (!mirrors.isRecord(type) && !mirrors.has(type, Names.ACTOR_TYPE)) {
            for (Element field : new ValueClasses(mirrors).fields(type)) {
                text(field).filter(_ -> type.equals(field.getEnclosingElement()))
                        .flatMap(text -> problem(text, field.asType(), List.of(field)))
                        .ifPresent(problem -> diagnostics.error(field,
                                Names.display(type) + "." + field.getSimpleName() + ": " + problem));
            }
        }
        for (ExecutableElement method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            if (type.getRecordComponents().stream().noneMatch(component -> method.equals(component.getAccessor()))) {
                text(method)
                        .flatMap(text -> Members.isGetter(method)
                                ? problem(text, method.getReturnType(), List.of(method))
                                : Optional
                                        .of("@Backfill gives state its initial value; move it to the abstract getter"))
                        .ifPresent(problem -> diagnostics.error(method, Members.path(method) + ": " + problem));
            }
            // The parameters of a handler or a migration are checked as the components of its generated record.
            for (Element parameter : method.getParameters()) {
                text(parameter).filter(_ -> new Places(mirrors).isTransactional(method))
                        .flatMap(text -> problem(text, parameter.asType(), List.of(parameter)))
                        .ifPresent(problem -> diagnostics.error(parameter, Places.path(parameter) + ": " + problem));
            }
        }
    }

    private Optional<String> text(Element element) {
        return mirrors.annotation(element, BACKFILL)
                .flatMap(annotation -> annotation.getElementValues().values().stream().findFirst())
                .map(AnnotationValue::getValue)
                .filter(String.class::isInstance) // else javac reports it
                .map(String.class::cast);
    }

    /** @param declarations of the value, which may have its other annotations */
    private Optional<String> problem(String text, TypeMirror declared, List<Element> declarations) {
        TypeMirror type =
                mirrors.is(declared, Names.OPTIONAL) && !((DeclaredType) declared).getTypeArguments().isEmpty()
                        ? ((DeclaredType) declared).getTypeArguments().getFirst()
                        : declared;
        if (type.getKind() == TypeKind.TYPEVAR || type.getKind() == TypeKind.ERROR) {
            return Optional.empty();
        }
        Optional<Form> form = form(type, declarations);
        if (form.isEmpty()) {
            return Optional.of("@Backfill cannot give a value of " + mirrors.display(type) + "; remove it"
                    + (type.getKind() == TypeKind.DECLARED && mirrors.isRecord(mirrors.element(type))
                            ? ", and annotate the components of that record"
                            : ", and let a handler set the value"));
        }
        return form.filter(found -> !found.accepts().test(text))
                .map(found -> "@Backfill(\"" + text + "\") does not fit " + mirrors.display(type) + "; write "
                        + found.advice());
    }

    private Optional<Form> form(TypeMirror type, List<Element> declarations) {
        if (type.getKind() != TypeKind.DECLARED) {
            return Optional.ofNullable(FORMS.get(TypeName.get(type).withoutAnnotations().toString()));
        }
        TypeElement element = mirrors.element(type);
        Converters converters = new Converters(mirrors);
        Optional<Converters.Converter> own = Stream.of(declarations.getFirst(), element)
                .flatMap(user -> converters.namedFor(user).stream())
                .flatMap(named -> converters.read(named).stream())
                .filter(converter -> mirrors.types().isSameType(converter.value(), type))
                .findFirst();
        if (own.isPresent()) {
            return ofStored(own.get().stored(), declarations);
        }
        return converters.ofJdk(element)
                .flatMap(converter -> ofJdk(element).or(() -> ofStored(converter.stored(), declarations)))
                .or(() -> ofStored(type, declarations));
    }

    /**
     * The processor cannot load the engine's converters, so it asks the factory that a class of the JDK has for texts.
     */
    private static Optional<Form> ofJdk(TypeElement type) {
        return Stream.ofNullable(Class.forName(Object.class.getModule(), type.getQualifiedName().toString()))
                .flatMap(loaded -> Stream.of(loaded.getMethods()).filter(method -> method.getReturnType() == loaded))
                .filter(method -> Modifier.isStatic(method.getModifiers()) && method.getParameterCount() == 1
                        && method.getParameterTypes()[0].isAssignableFrom(String.class))
                .findFirst()
                .map(factory -> new Form("a text that " + type.getSimpleName() + "." + factory.getName() + " accepts",
                        text -> accepts(factory, text)));
    }

    private static boolean accepts(Method factory, String text) {
        try {
            return factory.invoke(null, text) != null;
        } catch (ReflectiveOperationException _) {
            return false;
        }
    }

    private Optional<Form> ofStored(TypeMirror type, List<Element> declarations) {
        if (type.getKind() != TypeKind.DECLARED) {
            return form(type, declarations);
        }
        TypeElement element = mirrors.element(type);
        ClassName name = ClassName.get(element);
        if (element.getKind() == ElementKind.ENUM) {
            List<String> constants = element.getEnclosedElements()
                    .stream()
                    .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT)
                    .map(constant -> constant.getSimpleName().toString())
                    .toList();
            return Optional.of(new Form("one of " + constants, constants::contains));
        }
        if (name.equals(ClassName.get(String.class))) {
            int bound = bound(declarations);
            return Optional.of(new Form("at most " + bound + " characters, as @MaxLength says",
                    text -> text.length() <= bound));
        }
        return Optional.ofNullable(FORMS.get((name.isBoxedPrimitive() ? name.unbox() : name).toString()));
    }

    private int bound(List<Element> declarations) {
        return declarations.stream()
                .flatMap(declaration -> mirrors.annotation(declaration, Names.MAX_LENGTH).stream())
                .map(annotation -> mirrors.value(annotation, "value").getValue())
                .filter(Integer.class::isInstance)
                .mapToInt(Integer.class::cast)
                .min()
                .orElse(Integer.MAX_VALUE);
    }
}
