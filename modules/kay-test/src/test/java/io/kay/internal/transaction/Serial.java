package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.transaction.Taken;

/** The oracle: plays transactions one after the other on maps, and undoes a call by putting a copy back. */
final class Serial {

    /** Instead of a key: the root is a lambda. */
    static final String LAMBDA = "";

    private State state;
    private final Set<String> waiting = new HashSet<>();
    private final Set<String> called = new HashSet<>();

    record Row(long value, String name, String mail, List<Long> log) {

        static String show(String key, long value, String name, String mail, List<Long> log) {
            return key + ":" + Integer.toHexString(Objects.hash(value, log)) + "/" + name + "/" + mail;
        }
    }

    /** The effects are counted by their texts. */
    record State(Map<String, Row> rows, Map<String, String> requests, Map<String, String> claims,
            Map<String, Integer> effects) {

        State() {
            this(Map.of(), Map.of(), Map.of(), Map.of());
        }

        State copy() {
            return new State(new TreeMap<>(rows), new HashMap<>(requests), new HashMap<>(claims),
                    new HashMap<>(effects));
        }
    }

    /**
     * A root as its witness has seen it last. It has its place in the serial order at one of its last two runs, as the
     * very last may only repeat the one before the votes.
     */
    record Root(String name, String key, Script.Way way, Script script, long runBefore, long lastRun) {}

    /** What one serial order leaves. */
    record End(State state, History history) {}

    private Serial(State before) {
        state = before.copy();
    }

    /**
     * The end of an order in which each root has its outcome. If there are several, it prefers one that is accepted.
     */
    static End replay(Map<Root, String> outcomes, Predicate<End> accepted) {
        TreeMap<Long, Root> runs = new TreeMap<>();
        outcomes.keySet().forEach(root -> {
            runs.put(root.runBefore, root);
            runs.put(root.lastRun, root);
        });
        record Order(End end, Set<Root> early) {}
        Set<Order> orders = Set.of(new Order(new End(new State(), new History()), Set.of()));
        for (Map.Entry<Long, Root> run : runs.entrySet()) {
            Root root = run.getValue();
            boolean last = run.getKey() == root.lastRun;
            Set<Order> next = new LinkedHashSet<>(last ? Set.of() : orders);
            Set<String> instead = new TreeSet<>();
            for (Order order : orders) {
                Set<Root> early = new HashSet<>(order.early);
                Serial serial = new Serial(order.end.state);
                String outcome = early.remove(root) ? outcomes.get(root) : serial.play(root);
                instead.add(outcome);
                if (outcome.equals(outcomes.get(root)) && (last || early.add(root))) {
                    History history = order.end.history.then(root, serial.called, serial.state.rows);
                    next.add(new Order(new End(serial.state, history), early));
                }
            }
            assertThat(next)
                    .as("a serial order gives %s the outcome%n%s, and not%n%s", root, outcomes.get(root), instead)
                    .isNotEmpty();
            orders = next;
        }
        return orders.stream().map(Order::end).filter(accepted).findFirst().orElse(orders.iterator().next().end);
    }

    private String play(Root root) {
        try {
            return undoing(() -> root.key.equals(LAMBDA)
                    ? root.script.playCalls(caller(false))
                    : handle(root.way, root.key, root.script));
        } catch (RuntimeException e) {
            return "refused " + e.getMessage();
        }
    }

    private String undoing(Supplier<String> call) {
        State before = state.copy();
        try {
            return call.get();
        } catch (RuntimeException e) {
            state = before;
            throw e;
        }
    }

    /** The calls of one handler or lambda, which may get an answer for each request id only once. */
    private Script.Caller caller(boolean byHandler) {
        Set<String> answered = new HashSet<>();
        return (way, key, script) -> {
            String seen = call(way, key, script, byHandler);
            if (way == Script.Way.ONCE && !answered.add(key + " " + script.seed())) {
                throw new IllegalStateException("twice");
            }
            return seen;
        };
    }

    private String call(Script.Way way, String key, Script script, boolean byHandler) {
        return undoing(() -> {
            String seen = handle(way, key, script);
            if (way == Script.Way.CHILD && byHandler) {
                emit("poked");
            }
            return way == Script.Way.OPEN ? "born true" : seen;
        });
    }

    private void emit(String text) {
        state.effects.merge(text, 1, Integer::sum);
    }

    private String handle(Script.Way way, String key, Script script) {
        called.add(key);
        if (waiting.contains(key)) {
            throw new IllegalStateException("cycle");
        } else if (state.rows.containsKey(key) && way == Script.Way.OPEN) {
            throw new KeyTakenException("Cell", Id.none());
        } else if (!state.rows.containsKey(key) && way != Script.Way.OPEN && way != Script.Way.FIRST_USE) {
            throw new NoSuchInstanceException(key);
        } else if (way == Script.Way.CHILD) {
            emit("child");
            emit("called child");
            return "called child";
        }
        String request = key + " " + script.seed();
        if (way == Script.Way.ONCE && state.requests.containsKey(request)) {
            return state.requests.get(request);
        }
        Row before = state.rows.computeIfAbsent(key, _ -> new Row(0, "", "", List.of()));
        waiting.add(key);
        try {
            String seen = script.play(new View(key));
            if (way == Script.Way.END) {
                state.rows.remove(key);
            } else if (way == Script.Way.ONCE) {
                state.requests.put(request, seen);
            }
            Row after = state.rows.getOrDefault(key, new Row(0, "", "", List.of()));
            claim("mail", before.mail, after.mail, key);
            claim("name", before.name.toLowerCase(Locale.ROOT), after.name.toLowerCase(Locale.ROOT), key);
            claim("mail, value", before.mail + " " + before.value,
                    after.mail.isEmpty() ? "" : after.mail + " " + after.value, key);
            return seen;
        } finally {
            waiting.remove(key);
        }
    }

    private void claim(String field, String before, String after, String key) {
        state.claims.remove(field + " " + before);
        if (!after.isEmpty() && state.claims.put(field + " " + after, key) != null) {
            throw new RefusedException(new Taken(field));
        }
    }

    private final class View implements Script.Self {

        private final String key;
        private final Script.Caller calls = caller(true);

        View(String key) {
            this.key = key;
        }

        private Row row() {
            return state.rows.get(key);
        }

        @Override
        public String call(Script.Way way, String to, Script script) {
            return calls.call(way, to, script);
        }

        @Override
        public String shown() {
            return Row.show(key, row().value, row().name, row().mail, row().log);
        }

        @Override
        public long value() {
            return row().value;
        }

        @Override
        public void change(long value, int edit) {
            List<Long> log = new ArrayList<>(row().log);
            if (edit < 3 || log.isEmpty()) {
                LongStream.range(0, edit == 0 ? 100 : 1).forEach(i -> log.add(value + i));
            } else if (edit < 5) {
                log.set(log.size() / 2, value);
            } else if (edit < 6) {
                log.remove(log.size() / 3);
            }
            state.rows.put(key, new Row(value, row().name, row().mail, log));
        }

        @Override
        public void rename(boolean mail, String value) {
            state.rows.put(key, new Row(row().value, mail ? row().name : value, mail ? value : row().mail, row().log));
        }

        @Override
        public void emit(Script.Effect effect, String text) {
            Serial.this.emit(text);
        }

        @Override
        public void wakeLater() {
            // The alarm is a root of its own.
        }
    }
}
