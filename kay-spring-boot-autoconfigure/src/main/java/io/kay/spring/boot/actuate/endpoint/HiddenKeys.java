package io.kay.spring.boot.actuate.endpoint;

import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

import io.kay.Actors;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.row.redact.HiddenFields;

/** Tells what is hidden under the keys of {@link StateSanitizer}. Any thread. */
final class HiddenKeys {

    /** An actor type that hides something, with its name and a dot. */
    private record Type(String prefix, HiddenFields fields) {}

    private final Supplier<? extends Collection<Actors<?>>> all;
    private final SingletonSupplier<List<Type>> hiding;

    HiddenKeys(Supplier<? extends Collection<Actors<?>>> all) {
        this.all = all;
        this.hiding = SingletonSupplier.of(() -> all.get()
                .stream()
                .map(type -> new Type(type.name() + ".", HiddenFields.of(type.type())))
                .filter(type -> !type.fields.isEmpty())
                .toList());
    }

    /** What is hidden in the state under a key such as {@code Car.owner}. */
    HiddenFields at(String key) {
        for (Type type : hiding.obtain()) {
            if (key.startsWith(type.prefix)) {
                HiddenFields found = type.fields.at(key.substring(type.prefix.length()));
                if (!found.isEmpty()) {
                    return found;
                }
            }
        }
        return HiddenFields.NONE;
    }

    /** Whether a message to a type may have hidden components, by the binary name of its class. */
    boolean isInMessage(String type, String message) {
        return all.get()
                .stream()
                .filter(each -> each.name().equals(type))
                .map(each -> each.type().getClassLoader())
                .anyMatch(loader -> !ClassUtils.isPresent(message, loader)
                        || HiddenComponents.mayHide(ClassUtils.resolveClassName(message, loader)));
    }
}
