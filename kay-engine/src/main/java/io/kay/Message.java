package io.kay;

/**
 * A message that instances of {@code A} understand, implemented by a record. Sending copies the message as bytes,
 * and no reference to the object is kept. A timer copies its message when it is set.
 *
 * <p>Its components are primitives and their boxes, enums, {@link Id}, {@link KeyAddress}, {@link Answer},
 * {@code Instant}, {@code Duration}, {@code LocalDate}, {@code UUID}, {@code BigDecimal}, {@code String}, and arrays,
 * {@code List}s, {@code Map}s, {@code Optional}s and records of these. None is null. A message that cannot be copied is
 * refused by the call that sends it.
 *
 * <p>Lists and maps arrive unmodifiable and in their order. Each recipient of a broadcast or a {@code collect} gets its
 * own arrays. An answer with arrays, lists or maps is a copy too.
 *
 * <p>A concurrent list or map that another thread changes during the call arrives as its iterator saw it. If a message
 * or answer meanwhile outgrows the memory reserved for it, nothing is sent, and the sender gets a
 * {@code ConcurrentModificationException}. That fails a handler, so send a copy there.
 *
 * <p>The record's constructor runs again when the message is read. If it rejects the values then, as a new version
 * might, only the recipient fails. The bytes are kept, also over a restart, and {@link ResumeAction#RETRY_MESSAGE}
 * reads them again.
 *
 * @param <A> the actor type or trait that handles it
 */
public interface Message<A> {}
