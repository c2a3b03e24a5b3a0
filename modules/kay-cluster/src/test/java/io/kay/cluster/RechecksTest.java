package io.kay.cluster;

import static io.kay.cluster.Pods.awaitSpread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.KayException;
import io.kay.cluster.Clerk.Hire;
import io.kay.cluster.Clerk.Note;
import io.kay.cluster.Clerk.Notes;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.route.WatchedQuestion;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator;

/** The asks of {@code watchAnswers}, with a store that tells a former owner nothing until it writes. */
@Slow
class RechecksTest {

    private Pods pods;

    @BeforeEach
    void open(@TempDir Path cache) {
        pods = new Pods(new MemoryStore(cache));
    }

    @AfterEach
    void close() {
        pods.close();
    }

    private static CompletableFuture<Long> recheck(Engine system, Id<Clerk> clerk, long known) {
        WatchedQuestion<Long> notes = system.watched(clerk, new Notes());
        return notes.recheck(notes.encode(known));
    }

    @Test
    void aFormerOwnerDoesNotFindTheAnswerUnchanged() {
        Engine former = Pods.builder().store(pods.store.connection()).start();
        Id<Clerk> clerk = former.spawn(new Hire(true));
        assertThat(recheck(former, clerk, 0).join()).isZero();

        try (Engine next = Pods.builder().store(pods.store.connection()).start()) {
            next.send(clerk, new Note());

            assertThatThrownBy(recheck(former, clerk, 0)::join).hasCauseInstanceOf(KayException.class);
        } finally {
            former.close();
        }
    }

    @Test
    void norDoesAPodThatIsCutOff() {
        ClusteredSystem cut = pods.start(1);
        Id<Clerk> clerk = cut.system().spawn(new Hire(true));
        ClusteredSystem other = pods.start(1);
        assertThat(recheck(cut.system(), clerk, 0).join()).isZero();

        pods.connect(cut, false);
        awaitSpread(other);
        other.system().send(clerk, new Note());
        CompletableFuture<Long> answer = recheck(cut.system(), clerk, 0);
        pods.connect(cut, true);

        assertThat(answer.exceptionally(_ -> 1L).join()).isEqualTo(1);
    }

    @Test
    void theNextOwnerAnswersWhenAPodWasKilled() {
        ClusteredSystem owner = pods.start(1);
        Id<Clerk> clerk = owner.system().spawn(new Hire(true));
        Engine front = pods.start(1).system();
        assertThat(recheck(front, clerk, 0).join()).isZero();

        pods.kill(owner);
        front.send(clerk, new Note());

        assertThat(Passbooks.answer(() -> recheck(front, clerk, 0))).isEqualTo(1);
    }

    @Test
    void theHandlerRunsInTheTraceOfTheAsker() {
        ThreadLocal<String> current = new ThreadLocal<>();
        List<String> handled = new CopyOnWriteArrayList<>();
        ContextPropagator propagator = new ContextPropagator() {
            @Override
            public TraceContext capture() {
                return current.get() == null ? null : new TraceContext(current.get(), null);
            }

            @Override
            public Scope restore(TraceContext context) {
                return _ -> {};
            }

            @Override
            public Scope handle(TraceContext context, String actorType, Class<?> message) {
                handled.add(context.text() + " " + message.getSimpleName());
                return _ -> {};
            }
        };
        ClusteredSystem pod = pods.join(1, () -> Pods.builder().contextPropagator(propagator));
        pod.start();
        Id<Clerk> clerk = pod.system().spawn(new Hire(true));

        current.set("viewer");
        assertThat(recheck(pod.system(), clerk, 0).join()).isZero();

        assertThat(handled).containsExactly("viewer Notes");
    }
}
