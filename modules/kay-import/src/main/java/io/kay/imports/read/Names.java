package io.kay.imports.read;

import java.text.Normalizer;
import java.util.Locale;

import io.kay.internal.guard.Spelling;

/** Compares names as people write them. */
final class Names {

    private Names() {}

    /** The same for {@code unitPrice}, {@code Unit price}, {@code UNIT_PRICE} and {@code unit.price}. */
    static String plain(String name) {
        StringBuilder plain = new StringBuilder();
        for (char c : Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT).toCharArray()) {
            if (c != '_' && c != '-' && c != '.' && !isBlank(c)) {
                plain.append(c);
            }
        }
        return plain.toString();
    }

    /** With no-break spaces, and the byte order mark that joining two files leaves in the middle. */
    static boolean isBlank(char c) {
        return c <= ' ' ? Character.isWhitespace(c) : c >= 0xA0 && (Character.isSpaceChar(c) || c == 0xFEFF);
    }

    static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (from < to && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** Whether a name may be meant as that of a component: it has a typing error or two, or a unit after it. */
    static boolean resembles(String name, String component) {
        String a = plain(name);
        String b = plain(component);
        int allowed = b.length() < 3 ? 0 : b.length() < 7 ? 1 : 2;
        return (a.startsWith(b) && a.length() > b.length() && !Character.isLetterOrDigit(a.charAt(b.length())))
                || (Math.abs(a.length() - b.length()) <= allowed && Spelling.distance(a, b) <= allowed);
    }
}
