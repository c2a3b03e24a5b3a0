/**
 * What a new version of an application says about the state that an older one has stored.
 *
 * <p>A start converts the state of each type whose layout has changed, instance by instance, and maps all others. If it
 * cannot, it is refused and changes no file, so the old version still starts. A dry run builds the system from the
 * snapshot, reads the journal or commits, and discards the system; it gives a line for each change, or throws the
 * refusal.
 *
 * <h2>Fields</h2>
 *
 * <p>Fields are matched by name. The same rules apply inside records, classes, arrays, lists and maps.
 *
 * <ul>
 * <li>A new field starts with its {@link io.kay.upgrade.Backfill} or its initializer. For a record, annotate its
 *     components. In a class that is a value, an initializer counts if the constructor without parameters gives two
 *     objects the same value.
 * <li>Otherwise it is absent if it can be. A primitive is zero, a collection or an array is empty, an {@code Id} or an
 *     {@code Answer} is none, and a {@code SeededRandom} has no seed. Any other type refuses the start, unless nothing
 *     is stored in that place, or a migration assigns the field in each instance during the start.
 * <li>A value may become {@code @Nullable} or an {@code Optional}. Each stored one is then present, also a zero that
 *     was never set. Only a record whose constructor rejects its zeros stays null.
 * <li>The way back is refused while a value is absent, unless a {@code @Backfill} replaces it. A record needs one on
 *     each component. An initializer replaces nothing.
 * <li>A record may become a class with the same fields, and back. The references in a class count as {@code @Nullable}.
 * <li>A class of the JDK may become the type as which it is stored, as {@code Date} may become {@code Instant}. The
 *     dates and times of {@code java.time} may not, because their values would change their meaning.
 * <li>A class with a converter may become its stored type. It may take over values of that type, and those of the class
 *     that a {@code @Formerly} on it or its converter names. The start is refused if {@code fromStored} rejects one of
 *     them. What is converted to a record follows the rules for that record.
 * <li>A field or component that was renamed keeps its value with {@link io.kay.annotation.Formerly}.
 * <li>{@code byte}, {@code short} and {@code int} may become wider, {@code float} and {@code int} may become
 *     {@code double}, and each whole number may become a {@code BigDecimal} or a {@code BigInteger}.
 * <li>A {@code @MaxLength} may be added, changed or removed. If a stored text or list is longer, the refusal names its
 *     instance.
 * <li>The constants of an enum are found by name, or by their {@code @Formerly}. A removed constant is refused if an
 *     instance has it, also as the key of a map. So are two keys of one map that become the same constant.
 * <li>An enum may become a {@code String}, and back if each text is the name or a {@code @Formerly} of a constant. A
 *     text that was never set needs {@code @Formerly("")}.
 * <li>One value may become the element of a list, set or array. An absent one gives an empty list, unless the list may
 *     be absent too. Where a value cannot be absent, so do the empty text and {@code Id.none()}.
 * <li>A {@code Set} may become a {@code List}, and back. A set keeps the first of the elements that are equal after their
 *     conversion. The start counts the others as it counts dropped values, but needs no setting for them.
 * <li>The {@code layout} may change from rows to columns, and back.
 * <li>The plain values of a list or map may become records. Each value goes to the component with
 *     {@code @Formerly("this")}; without one, the start is refused.
 * <li>Anything else, such as {@code String} to {@code int}, is refused. The refusal shows the
 *     {@link io.kay.migration.Migration} that would take the old value.
 * </ul>
 *
 * <p>An actor class may be renamed or moved if the name of its {@code @ActorType} stays. Otherwise the old type is
 * gone. That is refused if it has instances or unread births, unless {@code kay.snapshot.discard-types} names it.
 *
 * <h2>Stricter classes</h2>
 *
 * <p>A value may fit the layout, but not the new code. So after the migrations, a start reads each field whose record
 * constructors, converters or {@code equals} have changed, or whose map now has {@code Integer} keys. It is refused if
 * one of them rejects a value, or if two elements of a set are now equal. A migration that runs during the start can
 * repair such values.
 *
 * <ul>
 * <li>kay compares the class files of that code, and of up to 32 classes that it calls. It does not see a rule that
 *     depends on the time or on a setting, nor classes in a package that is not open to it.
 * <li>The release Fir did not note its classes. So on its state, {@code kay.snapshot.discard-fields} can accept
 *     such values in a field with an unchanged layout. They stay, and the calls that use them fail.
 * <li>Stored messages whose components are unchanged are not checked. Neither is the second state that an open
 *     transaction or panic keeps of its instance.
 * <li>A {@code ZonedDateTime} keeps its instant when the rules of its zone change, also as the key of a map.
 * </ul>
 *
 * <h2>Dropped values</h2>
 *
 * <p>A start that would drop the values of a removed field is refused, unless {@code kay.snapshot.discard-fields} or
 * {@code discardFields} of the builder names the field. That setting never drops a field that the classes still have.
 * The log counts the values: {@code Wallet.balance: 1200 values dropped}. A list or map that is dropped whole counts as
 * one. Zero, false and empty values are no loss, unless the field had a {@code @Backfill} or an initializer with
 * another value, or a new field of that type or class has one. Absent values are no loss either, but a zero that could
 * have been absent is.
 *
 * <ul>
 * <li>{@code Wallet.balance} names a field or an alarm of an actor type.
 * <li>{@code Cart.lines.price} names a component of a record, or of the elements of a list or map. {@code Cart.lines}
 *     names all of them.
 * <li>{@code Deposit.note} names a component of a message, whose class may be given by an end of its name.
 * <li>{@code Pay.answer.fee} names a component of the answers that are kept for a question.
 * </ul>
 *
 * <p>A start that drops values, instances or messages first copies the snapshot and its journal or commits. It is
 * refused if it cannot. The copy does not count in {@code kay.snapshot.keep}, and is deleted after
 * {@code kay.snapshot.keep-before-upgrade}:
 *
 * <ul>
 * <li>A running system deletes it within a minute of that time, even if it is idle. A stopped one deletes it a minute
 *     after its next start.
 * <li>A shorter setting also applies to the copies that exist. To keep one longer, rename its folder.
 * <li>A process measures the age of its own copy without the wall clock, and keeps no copy for longer than that time.
 *     For the copy of an earlier process it reads the clock, but not in its first minute, nor for an hour after a jump
 *     forward.
 * </ul>
 *
 * <h2>Stored messages</h2>
 *
 * <p>The rules for fields convert all stored messages: those in inboxes, panics, unfinished broadcasts,
 * {@code orElseSend}, timers, the journal and unconfirmed frames to other domains, and the answers kept for request
 * ids. They also apply inside nested records, lists, maps and {@code Optional}s. A refusal names the class, the change
 * and one place where such a message is stored.
 *
 * <ul>
 * <li>Components may be added, removed, reordered, widened, or renamed with {@code @Formerly}.
 * <li>A new component of a kept answer must be {@code @Nullable} or have a {@code @Backfill}, whatever its type.
 * <li>A class that was renamed or moved, also with the class around it, is found by its {@code @Formerly}.
 * <li>A question that has become a message is handled without an answer.
 * <li>The start and the dry run construct each converted message, and are refused if its constructor rejects the
 *     values.
 * <li>A new {@code @RequestId} component is refused if it is no {@code String} or has a {@code @Backfill}, as all
 *     messages would have the same id.
 * <li>A message whose class or handler is gone is refused. So is any other change.
 * <li>After a crash, a journal with a skipped panic may refuse a changed class even so. Start and stop the old version
 *     first.
 * </ul>
 *
 * <p>{@code kay.snapshot.discard-messages} drops the messages of a class instead, and the log counts them. Give the
 * stored name, such as {@code com.example.Cart.Expire}, or an end of it that fits one class.
 *
 * <ul>
 * <li>Messages that can be handled without a conversion are kept, so the setting does not drop what the new version
 *     stores.
 * <li>A timer ends with its discarded message, and a discarded birth leaves no instance.
 * <li>A journaled message was handled before the crash, so discarding it loses its effect.
 * <li>A request whose kept answer cannot be converted stays known. Its repetition fails with an
 *     {@link io.kay.UnknownMessageException}.
 * </ul>
 *
 * <h2>Keys</h2>
 *
 * <p>A key decides in which partition, and on which machine, its instance lives. Instances keep their ids, so they
 * cannot move.
 *
 * <ul>
 * <li>A key may be renamed with {@code @Formerly}, an {@code int} may become a {@code long}, a {@code @MaxLength} may
 *     grow, and constants may be added or reordered. Instances are still found, and stored messages by key are
 *     delivered. Those from a machine with the other build are delivered only if the message class is unchanged.
 * <li>A constant in a key cannot be renamed, as its name decides where the instance is found.
 * <li>A key that is renamed without {@code @Formerly} is refused with the annotation to write. Another type, such as
 *     {@code String} for {@code long}, is refused too.
 * <li>If {@code @Key} was added or moved, or the components of a key record were reordered, added or removed, the index
 *     is rebuilt. That needs distinct keys, each in its partition, which in practice means a single partition.
 *     Otherwise the start is refused, and in a cluster always.
 * <li>If {@code @Key} was removed, the instances are kept, and are reached by id.
 * </ul>
 *
 * <p>In all but the first case, a stored message by key refuses the start and the dry run, unless its class is
 * discarded. Such a message from a machine with the other build waits, and an asker gets an
 * {@code UnknownMessageException}.
 *
 * <p>Until a snapshot contains a type, its journaled births by key refuse a start with more partitions. Set
 * {@code kay.partitions}, as the default follows the number of workers.
 */
@NullMarked
package io.kay.upgrade;

import org.jspecify.annotations.NullMarked;
