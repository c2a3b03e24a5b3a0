package io.kay.internal.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.Panic;
import io.kay.PanicListener;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.ReplicaCheck;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.inspect.FieldChange;
import io.kay.inspect.InstanceWatch;

/** Compares fields and staging with plain objects. On threads, as a simulation calls handlers one row at a time. */
@Slow
class BufferedRunsTest {

    private static final Seeds SEEDS = Seeds.of(BufferedRunsTest.class, 3, 15);

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Panic", "off");
    }

    @Test
    void statesAndEvidenceAreThoseOfPlainObjects() {
        SEEDS.forEach(seed -> {
            Specimen.FAILING.set(-1);
            BlockingQueue<Panic> panics = new LinkedBlockingQueue<>();
            try (Engine system = new ActorSystemBuilder().actorType(Specimen.InRows.class)
                    .failurePolicy(FailurePolicy.PANIC)
                    .actorType(Specimen.InColumns.class)
                    .actorType(Specimen.Wide.class)
                    .askTimeout(Duration.ofMinutes(1))
                    .panicListener(new PanicListener() {
                        @Override
                        public void onPanic(Panic panic) {
                            panics.add(panic);
                        }
                    })
                    .build()) {
                if (seed % 2 == 0) {
                    ReplicaCheck.attach(system, seed);
                }
                system.start();
                new Run(system, panics, new Random(seed), new LinkedHashMap<>()).run(Math.floorMod(seed, 3));
            }
        });
    }

    private record Run(Engine system, BlockingQueue<Panic> panics, Random random,
            Map<Id<Examined>, PlainSpecimen> living) {

        void run(int layout) throws InterruptedException {
            for (int number = 0; number < 250; number++) {
                Id<?> id = switch (layout) {
                    case 0 -> system.spawn(new Specimen.InRows.Born(number));
                    case 1 -> system.spawn(new Specimen.InColumns.Born(number));
                    default -> system.spawn(new Specimen.Wide.Born(number));
                };
                living.put(new Id<>(id.bits()), new PlainSpecimen(number));
            }
            for (int step = 0; step < 50; step++) {
                Message<Examined> message = message();
                switch (random.nextInt(6)) {
                    case 0 -> broadcast(message).forEach(id -> expect(id, message));
                    case 1 -> sendToSome(message);
                    case 2 -> watch(message);
                    case 3 -> assertThatThrownBy(system.ask(any(), new Examined.Refused(step))::join)
                            .hasCauseInstanceOf(RefusedException.class);
                    default -> panic(message);
                }
                Examined.Show show = new Examined.Show();
                assertThat(system.collect(system.all(Examined.class), show, Collectors.toSet()).join())
                        .isEqualTo(living.values().stream().map(it -> it.show(show)).collect(Collectors.toSet()));
            }
        }

        private Message<Examined> message() {
            long value = random.nextLong() >> 20;
            return switch (random.nextInt(7)) {
                case 0 -> new Examined.Few(value);
                case 1 -> new Examined.Many(value);
                case 2 -> new Examined.Numbers(value);
                case 3 -> new Examined.PassedOn(value);
                case 4 -> new Examined.FewAndHidden(value);
                case 5 -> new Examined.OnlyHidden(value);
                default -> new Examined.ReadManyAndHidden(value);
            };
        }

        private Id<Examined> any() {
            return List.copyOf(living.keySet()).get(random.nextInt(living.size()));
        }

        private void expect(Id<Examined> id, Message<Examined> message) {
            living.computeIfPresent(id, (_, plain) -> plain.handle(message) == Fate.DIE ? null : plain);
        }

        private List<Id<Examined>> broadcast(Message<Examined> message) {
            system.send(system.all(Examined.class), message);
            return new ArrayList<>(living.keySet());
        }

        private List<Id<Examined>> send(Message<Examined> message, List<Id<Examined>> ids) {
            system.sendAll(ids, id -> id, _ -> message);
            return new ArrayList<>(ids);
        }

        private void sendToSome(Message<Examined> message) {
            Id<Examined> often = any();
            send(message, List.of(often, often, any(), any(), often)).forEach(id -> expect(id, message));
        }

        private void watch(Message<Examined> message) {
            Id<Examined> id = any();
            PlainSpecimen plain = living.get(id);
            Map<String, Object> before = Map.copyOf(plain.state);
            try (InstanceWatch watch = system.inspector().watch(id, Duration.ofMinutes(10), 1, () -> {}).join()) {
                (random.nextBoolean() ? broadcast(message) : send(message, List.of(id)))
                        .forEach(each -> expect(each, message));
                assertThat(await().pollInterval(Duration.ofMillis(1)).until(watch::next, Objects::nonNull).changes())
                        .filteredOn(change -> !change.before().equals(change.after()))
                        .containsExactlyInAnyOrderElementsOf(before.keySet()
                                .stream()
                                .filter(name -> !before.get(name).equals(plain.state.get(name)))
                                .map(name -> new FieldChange(name, before.get(name), plain.state.get(name)))
                                .toList());
            }
        }

        private void panic(Message<Examined> message) throws InterruptedException {
            Id<Examined> id = any();
            PlainSpecimen plain = living.get(id);
            Map<String, Object> before = Map.copyOf(plain.state);
            Specimen.FAILING.set(plain.number());
            assertThatThrownBy(() -> plain.handle(message)).hasMessage("planned");

            Specimen.FAILING.set(plain.number());
            List<Id<Examined>> recipients =
                    random.nextBoolean() ? broadcast(message) : send(message, List.of(any(), any(), id, any()));
            Panic panic = Objects.requireNonNull(panics.poll(1, TimeUnit.MINUTES));
            assertThat(panic.id()).isEqualTo(id);
            assertThat(panic.before()).containsAllEntriesOf(before);
            assertThat(panic.after()).containsAllEntriesOf(plain.state);

            ResumeAction action = ResumeAction.values()[random.nextInt(3)];
            system.resume(panic.number(), action).join();
            plain.state.putAll(before);
            if (action == ResumeAction.SKIP_MESSAGE) {
                recipients.remove(id);
            } else if (action == ResumeAction.KILL_INSTANCE) {
                living.remove(id);
            }
            recipients.forEach(each -> expect(each, message));
        }
    }
}
