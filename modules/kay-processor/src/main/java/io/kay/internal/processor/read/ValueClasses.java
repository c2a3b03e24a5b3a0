package io.kay.internal.processor.read;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Decides which ordinary classes can be values. The engine's {@code ValueClass} copies their objects field by field. */
public record ValueClasses(Mirrors mirrors) {

    private static final String CONVERT = "give it a converter by @ConvertedBy";
    private static final Set<String> STEREOTYPES =
            Set.of("Component", "Service", "Repository", "Controller", "RestController", "Configuration");

    /** The fields that are stored, those of superclasses first. */
    public List<VariableElement> fields(TypeElement type) {
        return mirrors.hierarchy(type)
                .stream()
                .flatMap(each -> ElementFilter.fieldsIn(each.getEnclosedElements()).stream())
                .filter(field -> Collections.disjoint(field.getModifiers(),
                        Set.of(Modifier.STATIC, Modifier.TRANSIENT)))
                .toList();
    }

    /** Whether a class is the JDK's or part of kay's API. Their fields are not the user's to store. */
    public static boolean isForeign(TypeElement type) {
        return type.getQualifiedName().toString().matches("javax?\\..*|io\\.kay\\.[A-Z]\\w*");
    }

    /** The rest of a sentence that begins with the class and says why it is no value; empty if it is one. */
    public Optional<String> whyNot(TypeElement type) {
        List<VariableElement> fields = fields(type);
        String name = type.getSimpleName().toString();
        if (mirrors.has(type, Names.ACTOR_TYPE) || mirrors.has(type, Names.ACTOR_TRAIT)) {
            return Optional.of("is an actor, whose state only its own handlers have; refer to it by KeyAddress<" + name
                    + "> or Id<" + name + ">, or use a record with the values that you need");
        } else if (type.getModifiers().contains(Modifier.SEALED)) {
            return Optional.of("is sealed, and kay does not store which case a value is; use a record with a @Nullable"
                    + " component for each case, or " + CONVERT);
        } else if (type.getKind() != ElementKind.CLASS || type.getModifiers().contains(Modifier.ABSTRACT)) {
            return Optional.of("is abstract, so kay cannot make one; name a record or a concrete class, or " + CONVERT
                    + ". A bean belongs into a final field");
        } else if (type.getAnnotationMirrors()
                .stream()
                .anyMatch(mark -> STEREOTYPES
                        .contains(mark.getAnnotationType().asElement().getSimpleName().toString()))) {
            return Optional.of("is a bean, not a value; keep it in a final field that the constructor sets");
        } else if (type.getNestingKind().isNested() && !type.getModifiers().contains(Modifier.STATIC)) {
            return Optional.of("is an inner class, so it holds the object around it; make it static");
        } else if (mirrors.hierarchy(type).stream().anyMatch(each -> each.getKind().isClass() && isForeign(each))) {
            return Optional.of("extends a class of the JDK, whose fields kay cannot read; " + CONVERT);
        }
        Map<String, VariableElement> byName = new HashMap<>();
        for (VariableElement field : fields) {
            VariableElement hidden = byName.put(field.getSimpleName().toString(), field);
            if (hidden != null) {
                return Optional.of("has both " + Members.path(hidden) + " and " + Members.path(field)
                        + ", and kay stores fields by name; remove or rename one");
            }
        }
        return fields.isEmpty() ? Optional.of("has no fields to store; use a record, or " + CONVERT
                + ". A bean belongs into a final field") : Optional.empty();
    }
}
