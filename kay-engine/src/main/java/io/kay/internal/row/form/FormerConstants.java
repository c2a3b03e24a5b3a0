package io.kay.internal.row.form;

import java.lang.reflect.Field;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.kay.SnapshotException;
import io.kay.annotation.Formerly;

/** Reads the {@link Formerly} of enum constants. Any thread. */
public final class FormerConstants {

    private static final ClassValue<Map<String, String>> OF_ENUM = new ClassValue<>() {
        @Override
        protected Map<String, String> computeValue(Class<?> type) {
            List<Field> constants = Stream.of(type.getDeclaredFields()).filter(Field::isEnumConstant).toList();
            Map<String, String> current = new TreeMap<>();
            for (Field constant : constants) {
                Formerly formerly = constant.getAnnotation(Formerly.class);
                for (String former : formerly == null ? new String[0] : formerly.value()) {
                    String other = current.put(former, constant.getName());
                    if (other != null && !other.equals(constant.getName())) {
                        throw new SnapshotException(type.getSimpleName() + " has @Formerly(\"" + former + "\") on both "
                                + other + " and " + constant.getName() + "; remove one of them");
                    }
                }
            }
            constants.forEach(constant -> current.remove(constant.getName()));
            return Collections.unmodifiableMap(current);
        }
    };

    private FormerConstants() {}

    /** The current name for each former one that no constant has now, sorted. Empty if the class is no enum. */
    public static Map<String, String> of(Class<?> type) {
        return type.isEnum() ? OF_ENUM.get(type) : Map.of();
    }
}
