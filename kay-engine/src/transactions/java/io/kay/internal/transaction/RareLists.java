package io.kay.internal.transaction;

import java.util.ArrayList;
import java.util.List;

/** For lists that stay empty in most calls. They begin as {@code List.of()}, and become objects with their first element. */
final class RareLists {

    private RareLists() {}

    /** Returns the list with a further element. The caller stores it in the place of the given one. */
    static <T> List<T> with(List<T> list, T element) {
        List<T> own = list.isEmpty() ? new ArrayList<>(1) : list;
        own.add(element);
        return own;
    }
}
