package io.kay.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.heap.Archives.Archive;
import io.kay.heap.Archives.Book;
import io.kay.heap.Archives.Mote;
import io.kay.heap.Archives.NewArchive;
import io.kay.heap.Archives.NewBook;
import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Edits;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.link.DomainIdentity;

/** Whatever ran also stops, starts and converts with the same heap. Each step is a process that prints one result. */
@Slow
class SmallHeapTest {

    private static final String RESULT = "result: ";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int DEFAULT_INBOX_BYTES = 256 << 20;
    private static final int LETTER_BYTES = 4000;
    /** With its envelope, number and lengths, no further one fits. */
    private static final int LETTERS = DEFAULT_INBOX_BYTES / (LETTER_BYTES + 28);
    private static final int FEW_LETTERS = 10_000;
    private static final int COMMITS = 2_000_000;
    private static final int AWAITED = 5_000;
    private static final int ELEMENTS = 3_000_000;
    private static final int MOTES = 600_000;

    @TempDir private Path directory;

    enum Way {
        SNAPSHOTS, COMMITS
    }

    enum End {
        STOP, KILL
    }

    enum Step {
        FILL_INBOX, START, READ, READ_CONVERTED, AWAIT, COUNT_AWAITED, FILL_BOOK, CONVERT_BOOK, SPAWN, COUNT_SPAWNED,
        SEND_TEXTS, SEND_AWAY, COUNT_SENT, APPLY_LOG
    }

    @ParameterizedTest
    @CsvSource({"SNAPSHOTS, STOP, SYSTEM", "SNAPSHOTS, KILL, INSTANCE",
            "COMMITS, STOP, INSTANCE", "COMMITS, KILL, SYSTEM"})
    void aFullDefaultInboxRestartsWithHalfItsSizeAsHeap(Way way, End end, PanicScope scope) throws Exception {
        var _ = run(128, Step.FILL_INBOX, way, end, scope);

        assertThat(run(128, Step.READ, way, End.KILL, scope)).isEqualTo("" + LETTERS);
    }

    @Test
    void storedMessagesAreConvertedOneByOne() throws Exception {
        var _ = run(32, Step.SEND_TEXTS, Way.COMMITS, End.KILL, PanicScope.SYSTEM);

        assertThat(run(32, Step.READ_CONVERTED, Way.COMMITS, End.KILL, PanicScope.SYSTEM)).isEqualTo("" + FEW_LETTERS);
    }

    @Test
    void unconfirmedFramesRestart() throws Exception {
        var _ = run(32, Step.SEND_AWAY, Way.SNAPSHOTS, End.STOP, PanicScope.SYSTEM);

        assertThat(run(32, Step.COUNT_SENT, Way.SNAPSHOTS, End.KILL, PanicScope.SYSTEM)).isEqualTo("" + FEW_LETTERS);
    }

    @Test
    void aLogOfMillionsOfSmallCommitsIsApplied() throws Exception {
        assertThat(run(16, Step.APPLY_LOG, Way.COMMITS, End.KILL, PanicScope.SYSTEM)).isEqualTo("" + COMMITS);
    }

    @ParameterizedTest
    @CsvSource({"SNAPSHOTS, STOP", "COMMITS, KILL"})
    void soDoTimersAndTheMessagesOfAwaitedReplies(Way way, End end) throws Exception {
        var _ = run(32, Step.AWAIT, way, end, PanicScope.SYSTEM);

        assertThat(run(32, Step.COUNT_AWAITED, way, End.KILL, PanicScope.SYSTEM)).isEqualTo(AWAITED + " " + AWAITED);
    }

    @ParameterizedTest
    @CsvSource({"SNAPSHOTS, STOP", "COMMITS, KILL"})
    void anInstanceLargerThanTheHeapKeepsItsPanicAndIsConverted(Way way, End end) throws Exception {
        var _ = run(32, Step.FILL_BOOK, way, end, PanicScope.SYSTEM);
        assertThat(run(32, Step.START, way, end, PanicScope.SYSTEM)).isEqualTo("1");

        assertThat(run(32, Step.CONVERT_BOOK, way, End.STOP, PanicScope.SYSTEM)).isEqualTo("" + ELEMENTS);
    }

    @Test
    void commitsWithManyBirthsAreApplied() throws Exception {
        var _ = run(32, Step.SPAWN, Way.COMMITS, End.KILL, PanicScope.SYSTEM);

        assertThat(run(32, Step.COUNT_SPAWNED, Way.COMMITS, End.KILL, PanicScope.SYSTEM)).isEqualTo("" + MOTES);
    }

    @Test
    void aLargeListAboveItsNewBoundIsRefusedWithItsWholeSize() {
        try (Engine system = builder(directory, Way.SNAPSHOTS).actorType(Book.class).start()) {
            system.send(new Book.Open(0), new Book.Fill(100_000));
            system.find(new KeyAddress<>(Book.class, 0)).join(); // closing would store the message unread
        }

        assertThatThrownBy(builder(directory, Way.SNAPSHOTS).actorType(Archives.ThinBook.class)::build)
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("numbers has 100000 elements, but @MaxLength declares 4");
    }

    private String run(int heapMegabytes, Step step, Way way, End end, PanicScope scope)
            throws IOException, InterruptedException {
        Path errors = directory.resolve("errors.txt");
        Process child = Jvm.quick("-Xmx" + heapMegabytes + "m", "-XX:+ExitOnOutOfMemoryError")
                .main(getClass(), directory.resolve("state").toString(), step.name(), way.name(), end.name(),
                        scope.name())
                .redirectError(errors.toFile())
                .start();
        try (BufferedReader out = child.inputReader()) {
            List<String> lines = new ArrayList<>();
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith(RESULT)) {
                    return line.substring(RESULT.length());
                }
                lines.add(line);
            }
            throw new AssertionError(step + " ended without a result: " + lines + "\n" + Files.readString(errors));
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    // The process

    private static ActorSystemBuilder builder(Path directory, Way way) {
        return new ActorSystemBuilder().workers(1)
                .askTimeout(PATIENCE)
                .inboxWait(PATIENCE)
                .memoryLimit(2L << 30)
                .inboxLimit(1L << 30) // the letters alone take the default, and the rest of their blocks counts too
                .inboxTotal(2L << 30)
                .snapshots(SnapshotSettings.in(directory).patience(PATIENCE))
                .commits(way == Way.COMMITS);
    }

    public static void main(String[] args) throws IOException {
        Step step = Step.valueOf(args[1]);
        Way way = Way.valueOf(args[2]);
        if (step == Step.APPLY_LOG) {
            System.out.println(RESULT + applyLog());
            return;
        }
        Archives.broken = Set.of(Step.FILL_INBOX, Step.SEND_TEXTS, Step.FILL_BOOK, Step.START).contains(step);
        ActorSystemBuilder builder = builder(Path.of(args[0]), way);
        if (Archives.broken) { // messages pile up behind a panic
            builder.failurePolicy(FailurePolicy.PANIC).panicScope(PanicScope.valueOf(args[4]));
        }
        if (step == Step.SEND_AWAY || step == Step.COUNT_SENT) {
            builder.domain(new DomainIdentity(0, 1, 1, Map.of()));
        }
        Engine system = builder.actorType(switch (step) {
            case READ_CONVERTED -> NewArchive.class;
            case FILL_BOOK, START -> Book.class;
            case CONVERT_BOOK -> NewBook.class;
            case SPAWN, COUNT_SPAWNED -> Mote.class;
            default -> Archive.class;
        }).start();
        Object result = take(step, system);
        if (End.valueOf(args[3]) == End.STOP) {
            system.stop(Duration.ZERO);
        } else if (way == Way.SNAPSHOTS && step == Step.FILL_INBOX) {
            system.snapshot().join();
        }
        System.out.println(RESULT + result);
        System.in.readAllBytes(); // ends if the test's process does
        Runtime.getRuntime().halt(1);
    }

    private static Object take(Step step, Engine system) {
        if (!Archives.broken) {
            system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
        }
        return switch (step) {
            case FILL_INBOX -> send(system, jammed(system), LETTERS, "", new byte[LETTER_BYTES]);
            case SEND_TEXTS -> send(system, jammed(system), FEW_LETTERS, "x".repeat(LETTER_BYTES), new byte[0]);
            case SEND_AWAY -> {
                long here = system.findOrSpawn(new Archive.Open(0)).join().bits();
                system.endpoint().add(1);
                yield send(system, new Id<>(Id.bits(1, Id.type(here), 0, 1)), FEW_LETTERS, "", new byte[LETTER_BYTES]);
            }
            case COUNT_SENT -> system.streams()
                    .outgoing(new StreamId(0, 1, Channel.USER))
                    .framesFrom(0)
                    .stream()
                    .mapToInt(frame -> frame.block().messages())
                    .sum();
            case APPLY_LOG -> throw new IllegalArgumentException("It needs no system");
            case START -> awaitPanics(system);
            case READ -> system.ask(new Archive.Open(0), new Archive.Count()).join();
            case READ_CONVERTED -> system.ask(new NewArchive.Open(0), new NewArchive.Count()).join();
            case AWAIT -> {
                for (int set = 0; set < AWAITED; set += 100) { // the timers of one turn lie on the heap until it ends
                    system.send(new Archive.Open(0), new Archive.Await(100));
                    system.ask(new Archive.Open(0), new Archive.Count()).join();
                }
                yield AWAITED;
            }
            case COUNT_AWAITED -> system.ask(new Archive.Open(0), new Archive.Count()).join() + " "
                    + system.inspector().timerCount();
            case FILL_BOOK -> {
                system.send(new Book.Open(0), new Book.Fill(ELEMENTS));
                system.send(new Book.Open(0), new Book.Amend());
                yield awaitPanics(system);
            }
            case CONVERT_BOOK -> system.ask(new KeyAddress<>(NewBook.class, 0), new NewBook.Check()).join();
            case SPAWN -> {
                system.together(() -> IntStream.range(0, MOTES).forEach(_ -> system.spawn(new Mote.Rise())));
                yield MOTES;
            }
            case COUNT_SPAWNED -> system.collect(system.all(Mote.class), new Mote.One(), Collectors.counting()).join();
        };
    }

    /** Returns once a snapshot has them. */
    private static int awaitPanics(Engine system) {
        await().atMost(PATIENCE).until(() -> !system.panics().isEmpty());
        system.snapshot().join();
        return system.panics().size();
    }

    private static Id<Archive> jammed(Engine system) {
        Id<Archive> archive = system.findOrSpawn(new Archive.Open(0)).join();
        system.send(archive, new Archive.Jam());
        return archive;
    }

    private static int send(Engine system, Id<Archive> to, int letters, String text, byte[] content) {
        system.sendAll(IntStream.range(0, letters).boxed().toList(), _ -> to,
                number -> new Archive.Letter(number, text, content));
        return letters;
    }

    /** Each commit adds a number to a queue. Returns how many come back in their order. No disk flushes so often. */
    private static int applyLog() throws IOException {
        try (StoredCommits commits = new StoredCommits()) {
            ByteBuffer log = commits.allocate(32L * COMMITS).asByteBuffer();
            CommitOutput out = new CommitOutput(4096);
            for (int i = 0; i < COMMITS; i++) {
                out.clear();
                new Edits(out, Section.DEFERRED, 0).append(7, Integer.BYTES).writeInt(i);
                log.put(out.finish());
            }
            commits.add(log.flip());
            DataInputStream in = new DataInputStream(commits.queues(Section.DEFERRED, 0).open(7));
            int inOrder = 0;
            while (in.available() > 0 && in.readInt() == inOrder) {
                inOrder++;
            }
            return inOrder;
        }
    }
}
