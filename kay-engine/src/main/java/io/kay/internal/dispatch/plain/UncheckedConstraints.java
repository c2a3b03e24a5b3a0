package io.kay.internal.dispatch.plain;

import java.util.Collection;
import java.util.List;

import io.kay.internal.dispatch.ActorTypeDefinition;

/** Refuses the start of a system that would not check its constraints of Bean Validation. Any thread. */
public final class UncheckedConstraints {

    public static final String NO_VALIDATOR = "there is no validator. Add spring-boot-starter-validation beside kay's"
            + " starter, or remove the constraints and throw a RefusedException in the handlers";

    private UncheckedConstraints() {}

    /** The constraints of some types, as users would name them. */
    public static List<String> of(Collection<? extends ActorTypeDefinition<?>> types) {
        return types.stream()
                .flatMap(type -> (type instanceof PlainDefinition plain ? plain.constraints() : List.<String>of())
                        .stream())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Throws an {@link IllegalStateException} if a type has a constraint.
     *
     * @param reason why nothing would check it, with the way out
     */
    public static void refuse(Collection<? extends ActorTypeDefinition<?>> types, String reason) {
        List<String> all = of(types);
        if (!all.isEmpty()) {
            throw new IllegalStateException(String.join(", ", all) + " would have no effect, because " + reason);
        }
    }
}
