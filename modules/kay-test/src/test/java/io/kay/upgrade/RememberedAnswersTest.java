package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Fate;
import io.kay.SnapshotSettings;
import io.kay.UnknownMessageException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A request that is repeated after a release takes effect once, and its answer has no invented part. */
@Slow
@Promise(page = "docs/requests.md",
        value = "A request that is repeated after a release takes effect once, and gets no invented answer")
class RememberedAnswersTest {

    private static final String PAY = "RememberedAnswersTest.First.Pay";

    @TempDir private Path directory;
    private Releases releases;

    @BeforeEach
    void begin() {
        releases = new Releases(directory, true);
    }

    @ActorType(name = "Till")
    static class First {
        record Line(int cents) {}

        record Receipt(Line total, List<Line> lines) {}

        @Key private String name;
        private String code = "a";

        public Receipt pay(@RequestId(keep = "1h") String request) {
            return new Receipt(new Line(3), List.of(new Line(1), new Line(2)));
        }

        public Fate close() { return Fate.DIE; }
    }

    private void pay() {
        releases.open(releases.of(First.class), kay -> {
            var _ = kay.actors(First.class).of("ann").pay("rent");
        });
    }

    @ActorType(name = "Till")
    static class Grown {
        record Line(int cents, int tax) {}

        record Receipt(Line total, List<Line> lines, long charged, List<String> vouchers) {}

        @Key private String name;
        private String code = "a";

        @Formerly(PAY)
        public Receipt pay(@RequestId(keep = "1h") String request) {
            return new Receipt(new Line(9, 9), List.of(), 9, List.of());
        }
    }

    @Test
    void evenAZeroOrAnEmptyListIsRefusedAtEachDepth() {
        pay();

        assertThat(releases.refusal(Grown.class)).contains("total.tax is new", "lines.tax is new",
                "vouchers is new", "declare it as @Nullable Long charged, or as @Backfill(\"...\") long charged",
                "kay.snapshot.discard-messages");
    }

    @Test
    void aDiscardedAnswerFailsItsRepetition() {
        pay();

        releases.open(releases.of(Grown.class).snapshots(SnapshotSettings.in(directory).discardMessages(Set.of(PAY))),
                kay -> assertThatThrownBy(() -> kay.actors(Grown.class).existing("ann").pay("rent"))
                        .isInstanceOf(UnknownMessageException.class));
    }

    @Test
    void anAnswerThatHasExpiredRefusesNothing() {
        pay();
        releases.waitFor(Duration.ofHours(2));

        releases.run(Grown.class, ann -> assertThat(ann.pay("rent").charged()).isEqualTo(9));
    }

    @ActorType(name = "Till")
    static class Stated {
        record Line(int cents, @Backfill("0") int tax) {}

        record Receipt(Line total, List<Line> lines, @Nullable Long charged) {}

        @Key private String name;
        private String code = "a";

        @Formerly(PAY)
        public Receipt pay(@RequestId(keep = "1h") String request) {
            return new Receipt(new Line(9, 9), List.of(), 9L);
        }
    }

    @Test
    void anAnnotationIsTheWayOut() {
        pay();

        releases.run(Stated.class, ann -> assertThat(ann.pay("rent")).isEqualTo(new Stated.Receipt(
                new Stated.Line(3, 0), List.of(new Stated.Line(1, 0), new Stated.Line(2, 0)), null)));
    }

    @ActorType(name = "Till")
    static class Rekeyed {
        private String name = "";
        @Key private String code;

        @Formerly(PAY)
        public First.Receipt pay(@RequestId(keep = "1h") String request) {
            return new First.Receipt(new First.Line(9), List.of());
        }
    }

    @Test
    void anotherKeyIsRefusedWhileADeadInstanceRemembersARequest() {
        pay();
        assertThat(releases.of(Rekeyed.class).dryRun()).anyMatch(line -> line.contains("the key was"));
        releases.run(First.class, First::close);

        assertThat(releases.refusal(Rekeyed.class)).contains("the key has changed",
                "kay.snapshot.discard-fields=Till.requests");
        assertThat(releases.of(Rekeyed.class).discardFields(Set.of("Till.requests")).dryRun())
                .anyMatch(line -> line.contains("takes effect again"));
    }
}
