/**
 * What the modules with built-in actors, such as {@code kay-events}, and the test kit hook into or share.
 *
 * <h2>Writing a built-in actor type</h2>
 *
 * <p>To write such an actor type, follow {@code BookingActor}:
 *
 * <ol>
 * <li>Declare it with accessors and records, the policy {@code undo}, and a fixed name that begins with {@code Kay}.
 *     Its fields and messages are a stored format.
 * <li>Mark it {@code @UsesReserve} if it must finish its work in a full memory.
 * <li>Add it to the builder with {@code ActorTypeDefinitions.of} and its {@code Dependencies}. In Spring, a
 *     {@code LateCustomizer} sees all actor types, and so can add it only where one needs it.
 * <li>Hook into the engine through {@code io.kay.internal.extension}, such as {@code EventSink}, {@code DryRunCheck}
 * and
 *     {@code DiagnosisPart}.
 * <li>A crash loses replies and offloaded work. So store what is open, and let an alarm or {@code orElseSend} begin it
 *     again.
 * </ol>
 *
 * <p>Use what they share before you write a mechanism:
 *
 * <table class="striped">
 * <caption>Writing a built-in actor type</caption>
 * <tr><th>for</th> <th>use</th></tr>
 * <tr><td>the pauses before retries</td> <td>{@code Pauses}</td></tr>
 * <tr><td>log lines that may come in floods</td> <td>{@code LogLimit}</td></tr>
 * <tr><td>a key in a stored text</td> <td>{@code KeyText}</td></tr>
 * <tr><td>an endpoint that lists and repairs failures</td> <td>{@code Grouping}, {@code Seen}, {@code ParameterCheck}
 *     and {@code Audit}</td></tr>
 * </table>
 */
@NullMarked
package io.kay.internal.extension;

import org.jspecify.annotations.NullMarked;
