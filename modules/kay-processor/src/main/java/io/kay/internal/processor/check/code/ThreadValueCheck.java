package io.kay.internal.processor.check.code;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.code.Deeds.Effect;
import io.kay.internal.processor.source.Members;

/**
 * Refuses a handler that reads one of its caller's {@link ThreadValues}. It may read what it has set itself, and what a
 * {@code ContextPropagator} carries. That may stand in any class, so this check runs after the last one.
 */
public record ThreadValueCheck(RepeatedEffectCheck code, Findings findings) implements Check<List<TypeElement>> {

    @Override
    public void check(List<TypeElement> unused) {
        List<Deeds> propagators = code.ofPropagators();
        Set<Element> ofCallers = new HashSet<>(code.threadWrites());
        propagators.forEach(deeds -> ofCallers.removeAll(deeds.threadWrites));
        Set<String> carried = code.invokedInLibraries(propagators)
                .values()
                .stream()
                .filter(ThreadValues::sets)
                .flatMap(ThreadValues::holders)
                .collect(Collectors.toSet());
        for (RepeatedEffectCheck.HandlerCode handler : code.ofHandlers()) {
            Stream<Effect> ofFields = handler.all()
                    .stream()
                    .flatMap(deeds -> deeds.threadReads.stream())
                    .filter(read -> ofCallers.contains(read.used())
                            && handler.all().stream().noneMatch(deeds -> deeds.threadWrites.contains(read.used())));
            Stream.concat(ofFields, readsInLibraries(handler.all(), carried)).forEach(read -> refuse(handler, read));
        }
    }

    private Stream<Effect> readsInLibraries(List<Deeds> all, Set<String> carried) {
        var invoked = code.invokedInLibraries(all);
        return invoked.values().stream().anyMatch(ThreadValues::sets) ? Stream.of()
                : invoked.entrySet()
                        .stream()
                        .filter(call -> ThreadValues.reads(call.getValue()))
                        .filter(call -> ThreadValues.holders(call.getValue()).noneMatch(carried::contains))
                        .map(call -> call.getKey());
    }

    private void refuse(RepeatedEffectCheck.HandlerCode handler, Effect read) {
        findings.refuse(read.code(), handler.method(), handler.name() + " runs on kay's thread, where "
                + Members.path(read.used()) + " does not have the caller's value; read that in the caller, and pass it"
                + " as a parameter. If the handler is right without it, write " + findings.waiver() + " on "
                + Members.path(handler.method()));
    }
}
