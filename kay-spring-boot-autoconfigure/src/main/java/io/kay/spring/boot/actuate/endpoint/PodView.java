package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.stream.Stream;

import io.kay.Panic;
import io.kay.inspect.SystemView;
import io.kay.inspect.TypeView;

/** Adds up the domains of a pod, which its front shows in the place of its own empty system. */
final class PodView {

    private PodView() {}

    static SystemView of(SystemView front, List<SystemView> domains) {
        List<SystemView> all = Stream.concat(Stream.of(front), domains.stream()).toList();
        List<Panic> panics = all.stream().flatMap(one -> one.panics().stream()).toList();
        return new SystemView(front.name(), panics.isEmpty() ? front.state() : SystemView.State.PANICKED,
                front.started(), all.stream().mapToLong(SystemView::allocatedBytes).sum(),
                all.stream().mapToLong(SystemView::deadToNobody).sum(),
                front.types().stream().map(type -> sum(type, domains)).toList(),
                all.stream().flatMap(one -> one.workers().stream()).toList(), panics);
    }

    /** Partitions belong to a domain, so the sum has none. */
    private static TypeView sum(TypeView type, List<SystemView> domains) {
        TypeView.Counters counters = domains.stream()
                .flatMap(domain -> domain.types().stream())
                .filter(other -> other.name().equals(type.name()))
                .map(TypeView::counters)
                .reduce(type.counters(), TypeView.Counters::plus);
        return new TypeView(type.name(), type.className(), type.traits(), type.messages(), type.state(), type.key(),
                type.rowBytes(), counters, List.of());
    }
}
