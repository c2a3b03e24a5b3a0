package io.kay.imports.read;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.InvalidIdException;

/** Reads the values that are one word. Each function gets a text that is neither empty nor padded. */
final class Scalars {

    private static final Pattern UUID_FORM =
            Pattern.compile("\\{?\\p{XDigit}{8}(-?)(?:\\p{XDigit}{4}\\1){3}\\p{XDigit}{12}}?");

    private Scalars() {}

    /** How a number of a boxed class is made of its plain text; null for any other class. */
    static @Nullable Function<String, Object> number(Class<?> type) {
        return Map.<Class<?>, Function<String, Object>>of(
                Byte.class, plain -> (byte) Numbers.whole(plain, Byte.MIN_VALUE, Byte.MAX_VALUE),
                Short.class, plain -> (short) Numbers.whole(plain, Short.MIN_VALUE, Short.MAX_VALUE),
                Integer.class, plain -> (int) Numbers.whole(plain, Integer.MIN_VALUE, Integer.MAX_VALUE),
                Long.class, plain -> Numbers.whole(plain, Long.MIN_VALUE, Long.MAX_VALUE),
                Float.class, plain -> (float) Numbers.binary(plain, true),
                Double.class, plain -> Numbers.binary(plain, false),
                BigDecimal.class, Numbers::decimal).get(type);
    }

    /** How a value of a boxed class that is no number is made of its text; null if it is not one word. */
    static @Nullable Function<String, Object> word(Class<?> type, Times times) {
        return type.isEnum() ? constants(type)
                : Map.<Class<?>, Function<String, Object>>of(Boolean.class, Scalars::truth, Instant.class,
                        times::instant, LocalDate.class, times::date, Duration.class, Times::duration, UUID.class,
                        Scalars::uuid, Id.class, Scalars::id, Answer.class, Scalars::answer).get(type);
    }

    /** With the words that spreadsheets write in German, French and Spanish. */
    private static Boolean truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1", "wahr", "ja", "vrai", "oui", "verdadero" -> true;
            case "false", "f", "no", "n", "off", "0", "falsch", "nein", "faux", "non", "falso" -> false;
            default -> throw new BadValue("is neither true nor false", "write true or false, yes or no, 1 or 0");
        };
    }

    private static Function<String, Object> constants(Class<?> type) {
        List<Enum<?>> all = Arrays.stream(type.getEnumConstants()).<Enum<?>>map(one -> (Enum<?>) one).toList();
        Map<String, List<Enum<?>>> alike = all.stream().collect(Collectors.groupingBy(one -> Names.plain(one.name())));
        Map<String, Object> exact = new HashMap<>();
        all.forEach(one -> exact.put(one.name(), one));
        String remedy =
                "write one of " + Shown.text(all.stream().map(Enum::name).collect(Collectors.joining(", ")), 200);
        return text -> {
            Object constant = exact.get(text);
            if (constant != null) {
                return constant;
            }
            // A sign at either end is part of the meaning, as in the grade A-.
            boolean signed = text.startsWith("-") || text.endsWith("-");
            List<Enum<?>> found = signed ? List.of() : alike.getOrDefault(Names.plain(text), List.of());
            if (found.size() != 1) {
                throw new BadValue((found.isEmpty() ? "is no constant of " : "resembles several constants of ")
                        + type.getSimpleName(), remedy);
            }
            return found.getFirst();
        };
    }

    static UUID uuid(String text) {
        if (!UUID_FORM.matcher(text).matches()) { // UUID.fromString would take one that has lost digits
            throw new BadValue("is not a UUID", "write its 32 digits, as 123e4567-e89b-12d3-a456-426614174000");
        }
        String digits = text.replace("-", "").replace("{", "");
        return new UUID(HexFormat.fromHexDigitsToLong(digits, 0, 16), HexFormat.fromHexDigitsToLong(digits, 16, 32));
    }

    private static Id<?> id(String text) {
        try {
            return Id.parse(text);
        } catch (InvalidIdException _) {
            throw new BadValue("is not the id of an instance",
                    "write it as 0.3.17.1, leave it empty for nobody, or declare a KeyAddress to give a key");
        }
    }

    private static Answer<?> answer(String text) {
        if (!text.equals(Answer.none().toString())) {
            throw new BadValue("is an answer that somebody waits for, which no file can carry", "leave it empty");
        }
        return Answer.none();
    }

    static byte[] bytes(String text) {
        try {
            return text.startsWith("\\x") ? HexFormat.of().parseHex(text, 2, text.length())
                    : Base64.getDecoder().decode(text.replace("\r", "").replace("\n", ""));
        } catch (IllegalArgumentException _) {
            throw new BadValue("is not Base64", "write bytes as Base64, or as \\x and hexadecimal digits");
        }
    }
}
