package io.kay.internal.storage.parking;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.guard.Spelling;
import io.kay.internal.guard.Text;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;

/**
 * The handlers that are not called: those that {@code kay.failures.park} names, and those that the note of a stuck call
 * names. Any thread, once the system is built.
 */
public final class SetAside {

    private static final String SETTING = "kay.failures.park (builder: park) contains ";

    /**
     * One entry, as it applies to one actor type.
     *
     * @param handler the number of the handler; those of alarms follow those of messages
     * @param instance the bits of the only id to which it applies; those of none for all
     * @param noted whether the entry of a note still applies; null for one of the setting
     */
    record Rule(String entry, ActorTypeDefinition<?> type, int handler, long instance, @Nullable AtomicBoolean noted) {

        boolean covers(int called, long id) {
            return called == handler && (instance == Id.none().bits() || instance == id)
                    && (noted == null || noted.get());
        }
    }

    private final List<Rule> rules = new ArrayList<>();

    /**
     * Reads the setting.
     *
     * @param entries each is a message class, or {@code Type.alarm}; {@code @} and an id may follow
     * @throws IllegalArgumentException if one names nothing, or several things
     */
    public SetAside(Collection<String> entries, Collection<ActorTypeDefinition<?>> types) {
        if (entries.isEmpty()) {
            return;
        }
        Map<String, List<Rule>> byName = new TreeMap<>();
        for (ActorTypeDefinition<?> type : types) {
            List<String> names = names(type);
            for (int handler = 0; handler < names.size(); handler++) {
                byName.computeIfAbsent(names.get(handler), _ -> new ArrayList<>())
                        .add(new Rule("", type, handler, 0, null));
            }
        }
        byName.remove("");
        for (String written : entries) {
            String entry = written.strip();
            int at = entry.indexOf('@');
            long instance = at < 0 ? Id.none().bits() : instance(entry, entry.substring(at + 1));
            for (Rule found : Objects.requireNonNull(
                    byName.get(fullName(at < 0 ? entry : entry.substring(0, at), byName.keySet())))) {
                rules.add(new Rule(entry, found.type, found.handler, instance, null));
            }
        }
    }

    /** Adds the entries of a note, each a full name and an id. One whose handler is gone is left out. */
    public void note(Collection<String> entries, Collection<ActorTypeDefinition<?>> types) {
        for (String entry : entries) {
            int at = entry.indexOf('@');
            long instance = Id.parse(entry.substring(at + 1)).bits();
            for (ActorTypeDefinition<?> type : types) {
                int handler = names(type).indexOf(entry.substring(0, at));
                if (handler >= 0) {
                    rules.add(new Rule(entry, type, handler, instance, new AtomicBoolean(true)));
                }
            }
        }
    }

    /** The entries of the note that still apply. */
    public List<String> noted() {
        return rules.stream()
                .filter(rule -> rule.noted != null && rule.noted.get())
                .map(Rule::entry)
                .distinct()
                .toList();
    }

    /** Ends the note for a class of messages, as somebody wants one of them handled. Its key may hide its instance. */
    void retried(Class<?> message) {
        for (Rule rule : rules) {
            List<MessageCodec<?>> handled = rule.type.handled();
            if (rule.noted != null && rule.handler < handled.size() && handled.get(rule.handler).type() == message) {
                rule.noted.set(false);
            }
        }
    }

    /** What an entry calls the handlers of a type, by their numbers; empty for those of the engine. */
    public static List<String> names(ActorTypeDefinition<?> type) {
        return Stream.concat(
                type.handled().stream().map(codec -> codec.type() == LateAnswer.class ? "" : codec.name()),
                type.alarms()
                        .stream()
                        .map(alarm -> alarm.idle() ? type.type().getName() + ".idle"
                                : alarm.name().startsWith("#") ? "" : type.type().getName() + "." + alarm.name()))
                .map(name -> name.replace('$', '.'))
                .toList();
    }

    private static String fullName(String written, Set<String> known) {
        String name = written.replace('$', '.');
        List<String> found = known.contains(name) ? List.of(name)
                : known.stream().filter(full -> full.endsWith("." + name)).toList();
        if (found.size() > 1) {
            throw new IllegalArgumentException(
                    SETTING + written + ", which means several things: " + found + ". Use the full name");
        }
        if (found.isEmpty()) {
            List<String> simple = known.stream().map(full -> full.replaceFirst("^(\\p{Ll}[^.]*\\.)+", "")).toList();
            throw new IllegalArgumentException(SETTING + "'" + Text.line(written, 200) + "'"
                    + Spelling.hint(name, simple) + ", which is neither a message that an actor type handles nor an"
                    + " alarm. Write a class as Report.Render and an alarm as Report.deadline, or remove the entry");
        }
        return found.getFirst();
    }

    private static long instance(String entry, String text) {
        String problem = SETTING + Text.line(entry, 200) + ", but what follows the @ is not the id of an instance."
                + " Write it as the log and the inspector do, such as Report.Render@0.1.5.1";
        try {
            Id<?> id = Id.parse(text);
            if (!id.isNone() && !id.isAll()) {
                return id.bits();
            }
        } catch (InvalidIdException e) {
            throw new IllegalArgumentException(problem, e);
        }
        throw new IllegalArgumentException(problem);
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /**
     * Checks the ids of the entries.
     *
     * @throws IllegalArgumentException if one belongs to a type without that handler
     */
    public void check(Registry registry) {
        for (Rule rule : rules) {
            RegisteredType<?> type = registry.typeAnywhere(rule.instance);
            if (rule.noted == null && rule.instance != Id.none().bits() && rules.stream()
                    .noneMatch(same -> same.entry.equals(rule.entry) && type != null
                            && same.type.equals(type.definition()))) {
                throw new IllegalArgumentException(SETTING + rule.entry + ", but that id belongs to "
                        + (type == null ? "no actor type" : type.name()) + ". Use the id of an instance of "
                        + rule.type.name());
            }
        }
    }

    /** The dispatcher to use for a type: the generated one, unless an entry applies to it. */
    public Dispatcher guard(ActorTypeDefinition<?> type, Dispatcher generated) {
        List<Rule> ofType = rules.stream().filter(rule -> rule.type.equals(type)).toList();
        return ofType.isEmpty() ? generated : new SetAsideCalls(type, generated, ofType);
    }

    /** Whether an entry applies to the handler that an open panic would call again. */
    public boolean covers(PanicCase open) {
        RegisteredType<?> type = open.mailbox().type();
        PanicEvidence evidence = open.evidence();
        EncodedMessage message = evidence.encoded();
        List<AlarmDefinition> alarms = type.definition().alarms();
        int handler = message != null ? type.handler(message.type().tag())
                : IntStream.range(0, alarms.size())
                        .filter(alarm -> evidence.kind() == PanicEvidence.Kind.ALARM
                                && evidence.message().equals("alarm " + alarms.get(alarm).name()))
                        .map(alarm -> type.definition().handled().size() + alarm)
                        .findAny()
                        .orElse(RegisteredType.NO_HANDLER);
        return rules.stream()
                .anyMatch(rule -> rule.type.equals(type.definition())
                        && rule.covers(handler, evidence.instance().bits()));
    }
}
