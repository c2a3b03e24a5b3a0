package io.kay.endings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.AutoCloseable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.Fate;
import io.kay.Id;
import io.kay.KayException;
import io.kay.LimitExceededException;
import io.kay.ListFullException;
import io.kay.PanicScope;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.inspect.TypeView;
import io.kay.internal.link.guest.Guest;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;
import io.kay.test.ActorTestKit;

/**
 * What becomes of each kind of throw in each kind of call under each policy, seen from outside. {@code endings.txt} has the
 * expected table, and {@code docs/failures.md} is generated from it.
 */
@Slow
class EndingsTest {

    enum Policy { PANIC, UNDO, KEEP_ORDER }

    enum Thrown {
        EXCEPTION, REFUSAL, CONFLICT, LIMIT, FULL_LIST, GUARDED_DEATH, SET_ASIDE, THROTTLED, NO_ROOM, FULL_HEAP;

        /** Only some handlers return a fate, and only messages are set aside. */
        boolean canHappenIn(Call call) {
            return switch (this) {
                case GUARDED_DEATH -> call.name().matches("(ESSENTIAL_)?MESSAGE.*|.*HANDLE|BROADCAST|ALARM");
                case SET_ASIDE -> call.compareTo(Call.ALARM) < 0;
                default -> true;
            };
        }

        Fate end() {
            return switch (this) {
                case EXCEPTION -> throw new ArithmeticException("wrong");
                case REFUSAL -> throw new RefusedException("no");
                case CONFLICT -> throw new RequestConflictException("taken");
                case LIMIT -> throw new LimitExceededException("too long");
                case FULL_LIST -> throw new ListFullException("full");
                case THROTTLED -> throw new Throttled("too many");
                case NO_ROOM -> throw new OutOfMemoryError("No room for 1 more bytes outside the heap: full");
                case FULL_HEAP -> throw new OutOfMemoryError("Java heap space");
                case GUARDED_DEATH -> Fate.DIE;
                case SET_ASIDE -> Fate.LIVE;
            };
        }
    }

    enum Call {
        QUESTION, QUESTION_WITH_REQUEST_ID, QUESTION_WITH_HANDLE, QUESTION_TO_ALL, PAGE_OF_ANSWERS, MESSAGE,
        MESSAGE_OF_FIXED_SIZE,
        ESSENTIAL_MESSAGE, SENT_QUESTION, SENT_QUESTION_WITH_REQUEST_ID, SENT_QUESTION_WITH_HANDLE, BROADCAST,
        BROADCAST_QUESTION,
        BROADCAST_QUESTION_WITH_REQUEST_ID, MESSAGE_OF_A_BROWSER, QUESTION_OF_A_BROWSER, BIRTH, AWAITED_BIRTH,
        BIRTH_WITH_A_QUESTION, BIRTH_WITH_A_MESSAGE, ALARM, THEN_SEND, OR_ELSE_SEND
    }

    @Test
    void eachThrowEndsAsTheTableSays() throws IOException {
        List<String> table = new ArrayList<>();
        for (Call call : Call.values()) {
            for (Policy policy : Policy.values()) {
                Map<String, List<String>> byOutcome = new LinkedHashMap<>();
                for (Thrown thrown : Thrown.values()) {
                    if (!thrown.canHappenIn(call)) {
                        continue;
                    }
                    try (Trial trial = new Trial(policy, thrown)) {
                        byOutcome.computeIfAbsent(trial.outcome(call), _ -> new ArrayList<>()).add(words(thrown));
                    }
                }
                byOutcome.forEach((outcome, thrown) -> table
                        .add(String.join(" | ", words(call), words(policy), String.join(", ", thrown), outcome)));
            }
        }
        Path seen = Files.write(Path.of("target/endings.txt"), table);

        assertThat(seen).hasSameTextualContentAs(Path.of("src/test/resources/endings.txt"));
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** One call in a system of its own. */
    private static final class Trial implements AutoCloseable, Guest.Receiver {

        private final Thrower.Script script = new Thrower.Script();
        private final ActorTestKit kay;
        private final Engine system;
        private final GuestHost browsers;
        private final Runnable deliverToBrowsers;
        private final Id<Thrower> id;
        private String told = "";

        Trial(Policy policy, Thrown thrown) {
            kay = ActorTestKit.of(Thrower.class, Thrower.Keyed.class, Thrower.Witness.class)
                    .dependency(Thrower.Script.class, script)
                    .failurePolicy(policy == Policy.PANIC ? FailurePolicy.PANIC : FailurePolicy.UNDO)
                    .settings(builder -> builder.guests(List.of())
                            .chunkBytes(4096)
                            .panicScope(PanicScope.TYPE)
                            .keepOrder("Thrower", policy == Policy.KEEP_ORDER)
                            .keepOrder("Keyed", policy == Policy.KEEP_ORDER)
                            .park(thrown == Thrown.SET_ASIDE
                                    ? Set.of("Birth", "Tell", "Fixed", "Hurry", "Ask", "Request", "Later", "Open")
                                    : Set.of()))
                    .inOrder()
                    .allowPanics();
            system = (Engine) kay.system();
            browsers = system.guests().orElseThrow();
            deliverToBrowsers = browsers.deliverByCaller();
            kay.findOrSpawn(new Thrower.Witness.Arrive("witness"));
            id = kay.spawn(new Thrower.Begin());
            kay.run();
            script.end = thrown::end;
        }

        private void make(Call call) {
            Id<Thrower> all = system.all(Thrower.class);
            switch (call) {
                case QUESTION -> note(system.ask(id, new Thrower.Ask("a")));
                case QUESTION_WITH_REQUEST_ID -> note(system.ask(id, new Thrower.Request("a")));
                case QUESTION_WITH_HANDLE -> note(system.ask(id, new Thrower.Later("a")));
                case QUESTION_TO_ALL -> note(system.collect(all, new Thrower.Ask("a"), Collectors.counting()));
                case PAGE_OF_ANSWERS -> note(system.askNext(all, new Thrower.Ask("a"), 0, 10));
                case MESSAGE -> system.send(id, new Thrower.Tell("a"));
                case MESSAGE_OF_FIXED_SIZE -> system.send(id, new Thrower.Fixed());
                case ESSENTIAL_MESSAGE -> system.send(id, new Thrower.Hurry("a"));
                case SENT_QUESTION -> system.send(id, new Thrower.Ask("a"));
                case SENT_QUESTION_WITH_REQUEST_ID -> system.send(id, new Thrower.Request("a"));
                case SENT_QUESTION_WITH_HANDLE -> system.send(id, new Thrower.Later("a"));
                case BROADCAST -> system.send(all, new Thrower.Tell("a"));
                case BROADCAST_QUESTION -> system.send(all, new Thrower.Ask("a"));
                case BROADCAST_QUESTION_WITH_REQUEST_ID -> system.send(all, new Thrower.Request("a"));
                case MESSAGE_OF_A_BROWSER -> fromBrowser(new Thrower.Tell("a"));
                case QUESTION_OF_A_BROWSER -> fromBrowser(new Thrower.Ask("a"));
                case BIRTH -> system.spawn(new Thrower.Birth("a"));
                case AWAITED_BIRTH -> note(system.trySpawn(new Thrower.Birth("a")));
                case BIRTH_WITH_A_QUESTION -> note(system.ask(new Thrower.Keyed.Open("a"), new Thrower.Keyed.Follow()));
                case BIRTH_WITH_A_MESSAGE -> system.send(new Thrower.Keyed.Open("a"), new Thrower.Keyed.Follow());
                case ALARM -> system.send(id, new Thrower.Wind());
                case THEN_SEND, OR_ELSE_SEND -> system.send(id, new Thrower.Inquire(call == Call.OR_ELSE_SEND));
            }
            kay.advance(Duration.ofMillis(100));
            deliverToBrowsers.run();
        }

        private void note(CompletableFuture<?> answer) {
            told = "nothing";
            answer.whenComplete((_, failure) -> told = failure == null ? "an answer"
                    : failure.getClass().getSimpleName()
                            + (failure instanceof KayException known && known.mayTakeEffect() ? " in doubt" : ""));
        }

        private void fromBrowser(Object message) {
            Guest browser = browsers.admit(Set.of());
            browser.join(this);
            MessageType type = browsers.registry().messages().of(message);
            byte[] bytes = EncodedMessage.onHeap(type, message).payload();
            if (message instanceof Question) {
                browser.ask(id.bits(), type, 1, bytes);
            } else {
                browser.send(id.bits(), type, bytes);
            }
        }

        String outcome(Call call) {
            String type = call.name().startsWith("BIRTH_WITH") ? "Keyed" : "Thrower";
            TypeView.Counters before = system.inspector().type(type).orElseThrow().counters();
            make(call);
            TypeView.Counters after = system.inspector().type(type).orElseThrow().counters();
            Map<String, Object> facts = new LinkedHashMap<>();
            facts.put("told", told);
            kay.panics().forEach(panic -> facts.put("paused", words(panic.scope())));
            kay.parked()
                    .forEach(parked -> facts.put("parked",
                            parked.isRetriedAutomatically() ? "for retries" : "for a person"));
            facts.put("changed", kay.state(id).get("changed"));
            facts.put("sent", script.sent);
            facts.put("continued", script.fellBack);
            facts.put("born", after.instances() - before.instances());
            facts.put("handled", after.handled() - before.handled());
            facts.put("dead", after.dead() - before.dead());
            facts.put("refused", after.refusedBirths());
            facts.put("failures", system.inspector().failures(type));
            int calls = script.calls;
            kay.advance(Duration.ofSeconds(78));
            facts.put("retries", script.calls - calls);
            if (call.name().contains("QUESTION_WITH") && kay.panics().isEmpty() && calls > 0) {
                calls = script.calls;
                make(call);
                facts.put("remembered", script.calls == calls);
            }
            facts.values().removeIf(value -> Set.of("", "0", "false").contains(value.toString()));
            return facts.entrySet()
                    .stream()
                    .map(fact -> fact.getKey() + (fact.getValue() instanceof Boolean ? "" : " " + fact.getValue()))
                    .collect(Collectors.joining(", "));
        }

        @Override
        public void answer(long number, byte outcome, Block block, int at, int bytes) {
            told = switch (outcome) {
                case Envelope.ANSWERED -> "an answer";
                case Envelope.REFUSED -> "a refusal";
                case Envelope.PANICKED -> "a failure";
                default -> "outcome " + outcome;
            };
        }

        @Override
        public void message(MessageType type, long to, Block block, int at, int bytes) {}

        @Override
        public void question(MessageType type, long to, long number, Block block, int at, int bytes) {}

        @Override
        public void close() {
            kay.close();
        }
    }
}
