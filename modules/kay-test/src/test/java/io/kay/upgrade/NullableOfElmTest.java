package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.Actors;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.RequestId;
import io.kay.failure.Refusal;
import io.kay.fixtures.Promise;
import io.kay.index.Index;

/** Elm ignored {@code @Nullable}. The same source, compiled again, opens what Elm has stored before a crash. */
@Promise(page = "docs/upgrading.md",
        value = "A program of Elm with nullable fields keeps working, and keeps its stored values")
class NullableOfElmTest {

    enum Role { ADMIN, GUEST }

    record Mail(String text, @Nullable String name) {
        Mail {
            if (!text.contains("@")) {
                throw new IllegalArgumentException("This is no address");
            }
        }
    }

    record Line(@Nullable String text, @Nullable Integer count) {}

    record Mark(@Nullable Role role) {}

    @Refusal
    record Closed(@Nullable String reason) {}

    private static final AtomicBoolean BROKEN = new AtomicBoolean();

    @ActorType
    public static class Diary {

        private World world;
        @Key private long number;
        @Index private @Nullable String title;
        @MaxLength(4) private @Nullable String code;
        private @Nullable BigDecimal price;
        private @Nullable Role role;
        private byte @Nullable [] photo;
        private @Nullable Line last;
        private @Nullable Mail mail;
        @SuppressWarnings("kay") private Mail sender; // may stay unset
        private List<@Nullable String> entries;
        private List<@Nullable Integer> counts;
        @MaxLength(3) private List<@Nullable Integer> few;
        @MaxLength(3) private List<Mark> marks;
        private Set<@Nullable Long> numbers;
        private Map<String, @Nullable Line> lines;
        private Map<Long, @Nullable String> names;

        @SuppressWarnings("kay") // Elm took this mark on a request id
        public @Nullable Line fill(@RequestId @Nullable String request, @Nullable Line line) {
            title = "Tea";
            code = "t€";
            price = new BigDecimal("1.50");
            role = Role.GUEST;
            photo = new byte[] {7};
            last = line;
            counts.addAll(List.of(0, 5));
            few.addAll(List.of(3, 0));
            marks.add(new Mark(Role.ADMIN));
            numbers.add(0L);
            lines.put("first", line);
            names.put(4L, "");
            world.sendAfter(Duration.ofSeconds(30), new KeyAddress<>(Diary.class, number),
                    world.message(Diary.class, own -> own.write("timed")));
            return line;
        }

        public void order(@RequestId String request, @Nullable String reason) {
            if (BROKEN.get()) {
                throw new RefusedException(new Closed(reason));
            }
        }

        public void write(@Nullable String entry) { entries.add(entry); }

        public void writeUnlessBroken(@Nullable String entry) {
            if (BROKEN.get()) {
                throw new IllegalStateException("Broken");
            }
            write(entry);
        }

        public void copy(@Nullable String entry) {
            title = entry;
            write(entry);
            world.send(Diary.class, number, own -> own.write("sent " + entry));
        }

        public void share(List<@Nullable Long> others, @Nullable String entry) {
            write(entry);
            others.forEach(other -> world.of(Diary.class, other).copy(entry));
        }

        public List<@Nullable String> entries() { return entries; }

        public String values() {
            return Arrays.deepToString(new Object[] {title, code, price, role, photo, last, mail, sender, counts, few,
                    marks, numbers, lines, names});
        }
    }

    /** The first lives in domain 0, and the others in domain 1. */
    private static final long ROOT = 0;
    private static final long CHANGED = 2;
    private static final long BORN = 3;

    @AutoClose private final StoredDomains domains = new StoredDomains(Diary.class);

    NullableOfElmTest() throws IOException {}

    private Actors<Diary> diaries() {
        return domains.get(0).engine().actors(Diary.class);
    }

    @Test
    void allValuesStayAndEachCallTakesEffectOnce() throws IOException {
        domains.open("nullable-elm.zip");
        Diary root = diaries().of(ROOT);

        assertThat(root.fill("first", new Line("", 0))).isEqualTo(new Line("", 0));
        assertThatThrownBy(() -> root.order("second", "late")).isInstanceOfSatisfying(RefusedException.class,
                refused -> assertThat(refused.reason()).isEqualTo(new Closed("late")));
        assertThat(root.values()).isEqualTo("[Tea, t€, 1.50, GUEST, [7], Line[text=, count=0], null,"
                + " null, [0, 5], [3, 0], [Mark[role=ADMIN]], [0], {first=Line[text=, count=0]}, {4=}]");
        assertThat(diaries().of(BORN).values())
                .isEqualTo("[decided, , 0, ADMIN, [], Line[text=, count=0], null, null, [], [], [], [], {}, {}]");
        assertThat(diaries().of(BORN).entries()).containsExactly("decided", "sent decided");
        assertThat(diaries().of(CHANGED).entries()).containsExactlyInAnyOrder("", "decided", "sent decided", "waiting",
                "sent waiting");
        domains.advance(Duration.ofMinutes(1));
        var _ = domains.get(0).engine().parked().retry(_ -> true); // later calls have overtaken it
        domains.run();
        root.write(null);
        assertThat(root.entries()).containsExactlyInAnyOrder("decided", "waiting", "parked", "timed", null);
    }

    /** How the file was made, with the jars of Elm. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        BROKEN.set(true);
        diaries().of(ROOT).fill("first", new Line("", 0));
        assertThatThrownBy(() -> diaries().of(ROOT).order("second", "late")).isInstanceOf(RefusedException.class);
        diaries().send(ROOT, root -> root.writeUnlessBroken("parked"));
        diaries().of(CHANGED).write("");
        domains.run();
        domains.get(0).stallCommits();
        domains.get(1).stallCommits();
        var _ = diaries().run(ROOT, root -> root.share(List.of(CHANGED, BORN), "decided"));
        var _ = diaries().run(ROOT, root -> root.share(List.of(CHANGED), "waiting"));
        domains.run();
        var _ = domains.get(1).engine().snapshot();
        domains.run();
        domains.get(1).commitOnce();
        domains.run();
        domains.get(0).commitOnce();
        assertThat(domains.get(1).partitions().all()).anyMatch(each -> !each.turn().transactions().image().isEmpty());
        domains.write();
    }
}
