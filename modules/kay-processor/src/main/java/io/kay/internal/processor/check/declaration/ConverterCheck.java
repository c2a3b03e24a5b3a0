package io.kay.internal.processor.check.declaration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.read.Converters;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Refuses a converter that kay does not call. It may be meant to encrypt. kay does not begin to call it instead, as
 * the values that are stored already were written without it.
 */
public record ConverterCheck(Mirrors mirrors, Findings findings) implements Check<TypeElement> {

    /** A converter of such a class is meant for the fields that are declared so, and not for nearly all values. */
    private static final Set<String> OF_ALL = Set.of("java.lang.Object", "java.io.Serializable", "java.lang.Comparable",
            "java.lang.Record", "java.lang.Enum");

    /** Whether {@code ShapeReader} takes a type as it is, without looking for a converter. */
    static boolean isStoredByKay(Mirrors mirrors, TypeMirror type) {
        if (type.getKind() != TypeKind.DECLARED) {
            return true;
        }
        ClassName name = ClassName.get(mirrors.element(type));
        return name.isBoxedPrimitive() || JdkValue.of(name).isPresent()
                || List.<TypeName>of(ClassName.get(String.class), Names.BIG_DECIMAL, Names.ID,
                        Names.KEY_ADDRESS)
                        .contains(name);
    }

    /**
     * Looks at the converters that any class names. The user is that class, or an actor type that has it as a value.
     */
    void checkNamed(TypeElement type, Element user) {
        Converters converters = new Converters(mirrors);
        List<Converters.Converter> earlier = new ArrayList<>();
        for (TypeElement named : converters.namedOn(type).distinct().toList()) {
            Optional<Converters.Converter> converter = converters.read(named);
            converter.map(found -> whyNot(found, earlier))
                    .orElse(Optional.of("it is no converter; declare one public static S toStored(T value) and one"
                            + " public static T fromStored(S stored), which throw nothing checked"))
                    .ifPresent(why -> findings.forbid(type, user, Names.display(type) + ": " + Names.display(named)
                            + " in @ConvertedBy has no effect, because " + why));
            converter.ifPresent(earlier::add);
        }
    }

    private Optional<String> whyNot(Converters.Converter converter, List<Converters.Converter> earlier) {
        String value = mirrors.display(converter.value());
        if (isStoredByKay(mirrors, converter.value())) {
            return Optional.of("kay stores each " + value + " as it is; declare record Secret(" + value
                    + " value) {}, and let the field and the converter take that record");
        }
        return earlier.stream()
                .filter(other -> mirrors.types().isSameType(other.value(), converter.value()))
                .findFirst()
                .map(other -> Names.display(other.element()) + " converts each " + value + "; remove one of them");
    }

    /** Looks for values that are written as they are, although the actor type or their own type names a converter. */
    @Override
    public void check(TypeElement actor) {
        ValueUses uses = ValueUses.of(mirrors, actor);
        List<Converters.Converter> ofActor = above(actor);
        // One that the actor type itself names, but never calls, can only be meant for the values that it does have.
        List<TypeElement> idle = new Converters(mirrors).namedOn(actor).filter(named -> !uses.calls(named)).toList();
        for (ValueUses.Use use : uses.all()) {
            TypeElement value = mirrors.element(use.type());
            Stream.concat(ofActor.stream(), ValueClasses.isForeign(value) ? Stream.of() : above(value).stream())
                    .filter(converter -> !use.isStoredForm() && isMeantFor(converter, use, idle))
                    .findFirst()
                    .ifPresent(converter -> report(actor, use, converter));
        }
    }

    /** The converters that are named for a class or any of its supertypes, whether or not they apply. */
    private List<Converters.Converter> above(TypeElement type) {
        Converters converters = new Converters(mirrors);
        return mirrors.hierarchy(type)
                .stream()
                .flatMap(each -> converters.namedFor(each).stream())
                .distinct()
                .flatMap(named -> converters.read(named).stream())
                .filter(converter -> !isStoredByKay(mirrors, converter.value()))
                .toList();
    }

    /** A handler may well take one case of a sealed type, and store it in a field of that type. */
    private boolean isMeantFor(Converters.Converter converter, ValueUses.Use use, List<TypeElement> idle) {
        boolean isState = use.role() != ValueUses.Role.ARGUMENT && use.role() != ValueUses.Role.RESULT;
        boolean servesOthers = !idle.contains(converter.element())
                && OF_ALL.contains(mirrors.element(converter.value()).getQualifiedName().toString());
        return mirrors.types().isSameType(use.type(), converter.value())
                || (isState && mirrors.types().isAssignable(use.type(), converter.value()) && !servesOthers);
    }

    private void report(TypeElement actor, ValueUses.Use use, Converters.Converter converter) {
        String value = mirrors.display(use.type());
        String annotation = "@ConvertedBy(" + Names.display(converter.element()) + ".class)";
        String why = mirrors.types().isSameType(use.type(), converter.value())
                ? "the class with that @ConvertedBy neither is nor surrounds " + (use.member() instanceof TypeElement
                        ? "this record; write " + annotation + " on it"
                        : "the class of this member; write " + annotation + " there")
                : "it converts only what is declared as " + mirrors.display(converter.value())
                        + "; declare that type, or name a converter for " + value + " in @ConvertedBy";
        findings.refuse(use.member(), actor, Places.path(use.member()) + ": " + Names.display(converter.element())
                + " has no effect on its " + value + ", because " + why);
    }
}
