package io.kay.migration;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a plain actor class that takes effect once on each instance that is older than the method. It is
 * neither public nor private, so nobody can call it through a reference.
 *
 * {@snippet :
 * @Migration(1)
 * void splitName(String name) {
 *     first = name.substring(0, name.indexOf(' '));
 *     last = name.substring(name.indexOf(' ') + 1);
 * }
 * }
 *
 * <p>Unless it is {@link #online}, it runs on the thread that opens the stored state, before any handler or query sees
 * the instance. If it throws, the start is refused and nothing has changed. It may use beans, but no other instance.
 * It should have no effect outside its instance, as dry runs and failed starts call it too.
 *
 * <p>Each parameter receives a copy of the stored field of its name, which the class need no longer have, as the
 * earlier migrations have left it. Where that is unclear after a skipped release, the start is refused. If the method
 * returns a record, later migrations receive its components as if they were stored fields. A method that changes a
 * parameter without storing the result fails the build.
 *
 * <p>After a version without the method has had the state, it runs again if it only fills fields that that version has
 * dropped. Where kay cannot tell which instances need it, the start asks for {@code kay.snapshot.rerun-migrations}.
 *
 * <h2>During the start</h2>
 *
 * <ul>
 * <li>{@code world} gives only the time and new UUIDs. A migration can set alarms.
 * <li>An instance whose birth still waits in an inbox counts as new.
 * <li>A bean that depends on kay's beans may not exist yet, and is then null.
 * <li>The old and the new state of a type are both in memory, outside the heap.
 * <li>If a migration may change a unique field, its rule counts as newly added, and again when you delete the method. A
 *     duplicate that it makes within one domain refuses the start. Duplicates in different domains stay, and the log
 *     names them.
 * <li>On pods, a failure concerns one domain. Others may be migrated by then, so make the dry run first.
 * </ul>
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Migration {

    /**
     * The place among the migrations of the class, which count from 1 without gaps. It is stored with the method's name.
     *
     * @return the number
     */
    int value();

    /**
     * Whether it runs beside the traffic once all pods have it, as one transaction for each instance. Then it may call
     * and create other instances, and return a {@code Fate}. It has no parameters.
     *
     * <p>Until then, handlers and queries see instances that are not migrated. Like any called handler, it may run several
     * times but takes effect once, cannot ask or offload, and renews the idle time. Its type gets the failure policy undo.
     *
     * @return false if it runs during the start
     */
    boolean online() default false;
}
