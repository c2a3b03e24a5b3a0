package io.kay.internal.dispatch.plain;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.StoredCollection;

/**
 * Finds a URI among the keys of a stored map. Those are sorted texts, whereas equal URIs may differ in the case of
 * their scheme, host and escapes. So the search narrows the range of keys char by char, and tries both cases of each.
 */
record UriKeys(MapView<?, ?> map, StoredCollection stored, URI wanted) {

    /** The key as the map has spelled it; any other object itself. */
    @SuppressWarnings("unchecked") // what equals a URI is one
    static <T extends @Nullable Object> T spelled(T key, MapView<?, ?> map) {
        if (!(key instanceof URI uri)) {
            return key;
        }
        StoredCollection stored = map.collection();
        if (stored != null && !map.isEmpty() && stored.keyAt(0) instanceof String) {
            Object found = new UriKeys(map, stored, uri).within(0, map.size(), 0);
            return found == null ? key : (T) found;
        }
        return key;
    }

    /** @param common how many chars all keys in the range are known to begin with alike */
    private @Nullable Object within(int from, int to, int common) {
        if (from == to) {
            return null;
        }
        String text = wanted.toString();
        String first = (String) stored.keyAt(from);
        String last = (String) stored.keyAt(to - 1);
        while (common < first.length() && first.charAt(common) == last.charAt(common)) {
            common++;
        }
        if (!text.regionMatches(true, 0, first, 0, common)) {
            return null;
        } else if (common == text.length()) {
            Object key = map.key(first);
            return wanted.equals(key) ? key : null;
        }
        char own = text.charAt(common);
        char other = Character.isUpperCase(own) ? Character.toLowerCase(own) : Character.toUpperCase(own);
        Object found = continuedBy(own, from, to, common);
        return found != null || other == own ? found : continuedBy(other, from, to, common);
    }

    private @Nullable Object continuedBy(char next, int from, int to, int common) {
        int start = firstFrom(next, from, to, common);
        return within(start, firstFrom(next + 1, start, to, common), common + 1);
    }

    /** The first key in a range that has at least some char at a position. */
    private int firstFrom(int least, int from, int to, int position) {
        while (from < to) {
            int middle = (from + to) >>> 1;
            String key = (String) stored.keyAt(middle);
            if (position >= key.length() || key.charAt(position) < least) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }
}
