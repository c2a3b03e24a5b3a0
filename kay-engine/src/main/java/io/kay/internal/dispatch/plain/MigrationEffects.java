package io.kay.internal.dispatch.plain;

import java.lang.reflect.Field;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.World;
import io.kay.internal.guard.ActorClasses;

/**
 * What the class file says that a migration may do to the fields of its class. In doubt, a set has a field. Immutable.
 *
 * @param changes includes each collection or object that it only looks at
 * @param overwrites those of them that it assigns, or from which it may remove something
 * @param reachesOut whether it may use the world or a bean
 */
public record MigrationEffects(Set<String> reads, Set<String> changes, Set<String> overwrites, boolean reachesOut) {

    /** By actor class, and by the number of the migration. Each snapshot asks for them. */
    private static final ClassValue<Map<Integer, MigrationEffects>> SCANNED = new ClassValue<>() {
        @Override
        protected Map<Integer, MigrationEffects> computeValue(Class<?> actor) {
            return new ConcurrentHashMap<>();
        }
    };

    /** Those of a method. Any thread. */
    public static MigrationEffects of(MigrationMethod method) {
        return SCANNED.get(method.actor()).computeIfAbsent(method.number(), _ -> scan(method));
    }

    private static MigrationEffects scan(MigrationMethod method) {
        ClassScan scan = ClassScan.of(method.actor());
        Set<String> reads = new LinkedHashSet<>();
        Set<String> changes = new LinkedHashSet<>();
        Set<String> overwrites = new LinkedHashSet<>();
        boolean reachesOut = scan.mayReadShared(method.name());
        for (Field field : ActorClasses.fields(method.actor())) {
            String name = field.getName();
            if (field.getType() == World.class) {
                reachesOut |= scan.reads(method.name(), name);
                continue;
            }
            if (scan.reads(method.name(), name)) {
                reads.add(name);
            }
            if (scan.mayChange(method.name(), name)) {
                changes.add(name);
                if (scan.mayOverwrite(method.name(), name)) {
                    overwrites.add(name);
                }
            }
        }
        return new MigrationEffects(Collections.unmodifiableSet(reads), Collections.unmodifiableSet(changes),
                Collections.unmodifiableSet(overwrites), reachesOut);
    }
}
