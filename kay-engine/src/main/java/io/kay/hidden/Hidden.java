package io.kay.hidden;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Hides a value, such as a password hash, from the actuator endpoint, the inspector, exports, the evidence of panics
 * and kay's logs, whatever {@code show-values} says. No condition, order, group or sum of the endpoint can name it. In a plain class, it goes on a field or a parameter.
 *
 * <p>It marks the getter or the setter of a state field, in an actor type or a trait, or a component of any record:
 * nested state, the element of a list, a message, a birth, an answer, an event, a task or a refusal. A key cannot be
 * hidden.
 *
 * <p>It also marks a field of a class that is a value. Where kay cannot mask one part, it masks the whole: a converted
 * value with a mark in its class or its stored record, and in state a value inside another of its own class. Marks in
 * the subclasses of a converted type count only if that is sealed; otherwise mark the field that holds it.
 *
 * <p>The application's own handlers, questions and repositories read the value as any other, and storage keeps it,
 * unencrypted. Adding or removing the annotation is no change of schema.
 *
 * <p>The endpoint masks a whole list or map in {@code find} and exports if its elements have a hidden component. The
 * problem detail of a refusal leaves hidden components out. A repository refuses a keyset order by a hidden field, as
 * the position of its {@code Window} would carry it. The stored JSON of waiting events, tasks and messages from
 * transactions or Kafka is always hidden. During a rolling update, each machine hides the fields of its own instances.
 *
 * <p>When a handler, listener or task throws, the hidden values of its message and its instance are blanked in the text
 * that kay logs, traces and stores. Blanking finds a value as it prints. It misses one that was cut or encoded, one of
 * fewer than four characters unless a record printed it, and the elements of a state list after the first 100. It does
 * not know the state in the methods of {@code Holdable}. It knows a {@code Date} or a converted value in a hidden
 * field of the state only as it is stored.
 *
 * <p>The application's own objects are unchanged: a record's {@code toString}, {@code Panic.message()}, the cause of a
 * {@code PanickedException}, and what it sends to clients or pages. So are the logs of Spring and Jackson.
 *
 * <p>Some things about a hidden value still show. Its length is masked, but sizes in bytes include it. A watch shows
 * that it has changed. An error names the length of one that is too long, and a refused upgrade names its removed enum
 * constant. In evidence from before the annotation, the endpoint masks the state, but not the exception.
 */
@Documented
@Target({ElementType.METHOD, ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
public @interface Hidden {}
