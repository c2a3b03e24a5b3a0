package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;

/** An entity as Spring applications write it: with Lombok, and a base class from a library. */
@Slow
class LombokTest {

    private static final String LOMBOK = "lombok.launch.AnnotationProcessorHider$AnnotationProcessor,"
            + "lombok.launch.AnnotationProcessorHider$ClaimingProcessor";
    private static final String KAY = "io.kay.processor.KayProcessor";
    private static final String BASE = """
            package base;
            @lombok.Getter @lombok.Setter public abstract class Entity<K> {
                @io.kay.annotation.Key protected K id;
                protected int version = 3;
                protected @org.jspecify.annotations.Nullable String editor;
            }
            """;
    private static final String APPLICATION =
            """
                    import static org.assertj.core.api.Assertions.*;
                    import lombok.*;
                    public class Checks implements Runnable {
                        @interface CheckForNull {}
                        @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) @interface Autowired {}
                        @Value public static class Money { @NonNull String currency; long cents; }
                        @Data public static class Address { private String street; private String country = "DE"; }

                        @ActorType @Data @EqualsAndHashCode(callSuper = false) @NoArgsConstructor @AllArgsConstructor @Builder
                        @lombok.extern.slf4j.Slf4j
                        public static class Order extends base.Entity<Long> {
                            private World world;
                            private @org.jspecify.annotations.Nullable String note;
                            @CheckForNull private Instant paidAt;
                            @Builder.Default private int limit = 5;
                            @Builder.Default private List<String> tags = new ArrayList<>();
                            @Builder.Default private Address address = new Address();
                            @Builder.Default private Money total = new Money("EUR", 0);
                            public void move(String street) { log.debug("{}", this); address.setStreet(street); version++; }
                            public void edit() { new Object() { void run() { editor = "ann"; } }.run(); }
                            public void renumber() { setId(9L); }
                        }

                        @ActorType @Getter @RequiredArgsConstructor(onConstructor_ = @Autowired) @AllArgsConstructor
                        @lombok.experimental.Accessors(fluent = true)
                        @lombok.experimental.FieldDefaults(level = AccessLevel.PRIVATE)
                        public static class Till {
                            final LongSupplier prices;
                            @Key String id;
                            @CheckForNull Long last;
                            public void sell() { last = prices.getAsLong(); }
                        }

                        public void run() {
                            try (var kay = io.kay.test.ActorTestKit.of(Order.class, Till.class)
                                    .failurePolicy(io.kay.failure.FailurePolicy.UNDO)
                                    .dependency(LongSupplier.class, () -> 42).inOrder().allowFailures()) {
                                Order built = Order.builder().build();
                                built.setId(7L);
                                Order stored = kay.actors(Order.class).of(7);
                                for (Order order : List.of(built, stored)) {
                                    assertThat(Arrays.asList(order.getNote(), order.getPaidAt(), order.getEditor()))
                                            .containsOnlyNulls();
                                    order.setPaidAt(null);
                                    order.setNote("gift");
                                    order.move("Elm Street");
                                    order.edit();
                                    assertThat(List.<Object>of(order.getId(), order.getLimit(), order.getVersion(),
                                            order.getEditor(), order.getNote(), order.getTotal(), order.getAddress()))
                                            .containsExactly(7L, 5, 4, "ann", "gift", new Money("EUR", 0), built.getAddress());
                                }
                                assertThatThrownBy(() -> stored.setId(8L)).isInstanceOf(IllegalStateException.class)
                                        .hasMessageContainingAll("Order.id: setId", "only kay sets it");
                                assertThatThrownBy(stored::renumber).hasStackTraceContaining("only kay sets it");
                                assertThat(io.kay.internal.dispatch.plain.ClassScan.of(Order.class).initial("limit")).isEqualTo(5);

                                Till till = kay.actors(Till.class).of("north");
                                assertThat(till.last()).isNull();
                                till.sell();
                                assertThat(till.id() + till.last()).isEqualTo("north42");
                            }
                        }
                    }
                    """;

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {LOMBOK + "," + KAY, KAY + "," + LOMBOK})
    void anEntityBehavesAsItsObjectDoesInEachOrderOfProcessors(String processors) throws Exception {
        Path library = directory.resolve("library");
        Path application = directory.resolve("application");
        assertThat(Compiler.JAVAC.compile(library, List.of(), BASE, "-parameters", "-processor", LOMBOK)).isEmpty();
        assertThat(Compiler.JAVAC.compile(application, List.of(library), APPLICATION, "-processor", processors))
                .isEmpty();

        ((Runnable) Compiler.load("Checks", application, library).getConstructor().newInstance()).run();
    }
}
