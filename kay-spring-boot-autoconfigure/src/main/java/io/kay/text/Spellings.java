package io.kay.text;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import org.springframework.util.function.SingletonSupplier;

import io.kay.query.FieldPath;
import io.kay.text.Tokens.Token;

/** Spells the values of one text as the schema reads them: an instant for {@code now}, a constant in its own case. */
final class Spellings {

    private final Supplier<Instant> now;
    /** The last first, so that a replacement does not move the places of the others. */
    private final Map<Token, String> changed = new TreeMap<>(Comparator.comparingInt(Token::position).reversed());

    private boolean namesNow;

    /** Reads the clock at most once. */
    Spellings(Supplier<Instant> clock) {
        now = SingletonSupplier.of(clock);
    }

    Token of(FieldPath field, Token value) {
        String spelling = switch (field.kind()) {
            case ENUM -> constant(field, value);
            case INSTANT, ALARM, LOCAL_DATE -> time(field, value);
            default -> field.isShownAsItself() ? time(field, value) : value.text();
        };
        if (!spelling.equals(value.text())) {
            changed.put(value, spelling);
        }
        return value.spelt(spelling);
    }

    private static String constant(FieldPath field, Token value) {
        List<String> constants = field.value().constants();
        List<String> similar = constants.stream().filter(value.value()::equalsIgnoreCase).toList();
        if (similar.isEmpty() || similar.contains(value.value())) {
            return value.text();
        }
        if (similar.size() > 1) {
            throw value.wrong(field.name() + " has constants that differ only by case; write exactly one of "
                    + String.join(", ", similar), field.name());
        }
        return similar.getFirst();
    }

    private String time(FieldPath field, Token value) {
        if (!RelativeTime.isOne(value)) {
            if (value.keyword().matches("today|yesterday|tomorrow|current_(date|timestamp)|[-+]?\\d+(ms|[smhdw])")) {
                throw value.wrong(field.name() + " is compared with a wrong value; use a time such as now, now - 1h or"
                        + " now + 1d, or a day such as 2030-01-31", field.name());
            }
            return value.text();
        }
        namesNow = true;
        Instant time = now.get().plus(RelativeTime.offset(value, field.name()));
        return field.at(time).toString();
    }

    /** Whether one of the values so far was a time such as {@code now - 1h}. */
    boolean namesNow() {
        return namesNow;
    }

    /** The text with the values that {@link #of} has changed. */
    String applyTo(String text) {
        StringBuilder written = new StringBuilder(text);
        changed.forEach((value, spelling) -> {
            int start = value.position() - 1;
            int end = start + value.text().length();
            // A quote or a parenthesis has parted it from the words around it.
            boolean word = Character.isLetterOrDigit(text.charAt(end - 1));
            written.replace(start, end, word ? spelling : " " + spelling + " ");
        });
        return written.toString();
    }
}
