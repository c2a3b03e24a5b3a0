package io.kay.benchmarks.seats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

import io.kay.ActorSystem;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.benchmarks.harness.Libraries;
import io.kay.bookings.Bookings;
import io.kay.bookings.Declined;
import io.kay.bookings.Hold;
import io.kay.fixtures.FreePorts;

/** An actor for each section, with commits in the database. */
@EnableAutoConfiguration
final class KayBoxOffice implements BoxOffice {

    private final ActorSystem system;
    private final Bookings bookings;
    private int sections;

    KayBoxOffice(ActorSystem system, Bookings bookings) {
        this.system = system;
        this.bookings = bookings;
    }

    /** The application ends with this JVM. With several domains it is a pod. */
    static BoxOffice start(String url, String directory, int domains) {
        SpringApplicationBuilder application = new SpringApplicationBuilder(KayBoxOffice.class)
                .web(WebApplicationType.NONE)
                .properties("spring.main.banner-mode=off", "spring.application.name=seats",
                        "spring.datasource.url=" + url, Libraries.WITHOUT + "=io.kay.events.," + Libraries.MODULITH,
                        "kay.commits.enabled=true", "kay.failures.policy=undo", "kay.store.type=jdbc",
                        "kay.store.cache=" + directory + "/cache", "kay.ask.timeout=2m");
        if (domains > 1) {
            application.properties("kay.cluster.enabled=true", "kay.cluster.domains=" + domains,
                    "kay.cluster.machine=pod", "kay.cluster.host=127.0.0.1", "kay.cluster.port=" + FreePorts.two(),
                    "kay.cluster.insecure=true");
        }
        return application.run().getBean(BoxOffice.class);
    }

    @Override
    public void open(int count) {
        sections = count;
        var _ = ofEachSection(number -> system.findOrSpawn(new Section.Open(number)));
    }

    @Override
    public boolean sell(UUID request, int buyer, int[] seats) {
        String owner = Integer.toString(buyer);
        List<Hold> holds = new ArrayList<>(seats.length);
        for (int seat : seats) {
            holds.add(Hold.of(section(seat / SECTION)).withItem(seat % SECTION).withOwner(owner));
        }
        try {
            var _ = bookings.allOrNone(request.toString(), holds).join();
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof RefusedException refused && refused.reason() instanceof Declined declined
                    && declined.kind() == Declined.Kind.REFUSED) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public int[] clear() {
        return ofEachSection(number -> system.ask(section(number), new Section.Clear())).stream()
                .flatMapToInt(Arrays::stream)
                .toArray();
    }

    private <T> List<T> ofEachSection(IntFunction<CompletableFuture<T>> call) {
        List<CompletableFuture<T>> calls = IntStream.range(0, sections).mapToObj(call).toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    private static KeyAddress<Section> section(int number) {
        return new KeyAddress<>(Section.class, number);
    }
}
