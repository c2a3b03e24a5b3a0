package io.kay.internal.message;

import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.StoredName;
import io.kay.message.Block;

/**
 * Writes one record class into blocks and reads it back. Generated, stateless, usable by any thread.
 *
 * @param <M> the record
 */
public abstract class MessageCodec<M> {

    /** Stands for the size if messages differ in size. */
    public static final int VARIABLE = -1;

    /** The role of the record for the actor that handles it. */
    public enum Kind {
        MESSAGE, QUESTION, SPAWNING
    }

    private final Class<M> type;
    private final String name;
    private final Kind kind;
    private final boolean essential;
    private final int size;
    private final String schema;
    private final int nameHash;

    /**
     * For generated code.
     *
     * @param size bytes of each message, or {@link #VARIABLE}
     * @param schema describes the components, see {@link #schema()}
     */
    protected MessageCodec(Class<M> type, Kind kind, boolean essential, int size, String schema) {
        this.type = type;
        this.kind = kind;
        this.essential = essential;
        this.size = size;
        this.schema = schema;
        this.name = StoredName.of(type);
        this.nameHash = AnswerHandles.hash(name);
    }

    /** The record class. */
    public final Class<M> type() {
        return type;
    }

    /** The name of its class in files, between machines and for operators. */
    public final String name() {
        return name;
    }

    /** The role of the record for the actor that handles it. */
    public final Kind kind() {
        return kind;
    }

    /** Whether the message overtakes others and is handled during a panic. */
    public final boolean essential() {
        return essential;
    }

    /** Number of bytes that {@link #write} takes for any message, or {@link #VARIABLE}. */
    public final int size() {
        return size;
    }

    /**
     * Describes the components of the record, for display and comparison. Schemas are equal if and only if the bytes
     * mean the same. {@link QuestionCodec#answerSchema} describes the answer to a question.
     *
     * @return the description
     */
    public final String schema() {
        return schema;
    }

    /**
     * {@return the schema with what a conversion needs to know} That is the former names of components, as in
     * {@code (turn|round long)}, and the class of each record that contains itself.
     */
    public String declaredSchema() {
        return schema;
    }

    /** {@return the binary names that the {@code Formerly} of the record may stand for} */
    public List<String> formerNames() {
        return List.of();
    }

    /**
     * Whether the record contains arrays at any depth, which a recipient could modify. A message to many recipients is
     * then read once for each of them. Lists are read as unmodifiable lists.
     */
    public boolean carriesArrays() {
        return false;
    }

    /** Whether the record has a {@code @MaxLength} at any depth that no reference to a plain class has checked. */
    public boolean hasBounds() {
        return false;
    }

    /**
     * Whether {@link #bound} and {@link #write} run user code: custom accessors, or methods of users' lists, maps and
     * numbers. Such code may do anything, so it must not run under a lock.
     */
    public boolean runsUserCode() {
        return false;
    }

    /** Names the record class in answer handles and remembered requests. */
    public final int nameHash() {
        return nameHash;
    }

    /** Whether a hash is that of its name, or of a former one. */
    public final boolean hasNameHash(int hash) {
        boolean found = hash == nameHash;
        for (String former : formerNames()) {
            found |= hash == AnswerHandles.hash(former);
        }
        return found;
    }

    /** The name of the component with {@code @RequestId}; null if there is none. */
    public @Nullable String requestIdName() {
        return null;
    }

    /** The value of that component: a {@code UUID}, {@code String} or {@code Long}. */
    public Object requestId(M message) {
        throw new IllegalStateException(type.getName() + " has no request id");
    }

    /** For the hash of a request: the components of its record or of one inside it; null for any other value, and
     * for a record that holds a class, a converted value or a set. */
    public Object @Nullable [] components(Object value) {
        return null;
    }

    /** How long an instance remembers a request, in microseconds; 0 without a request id. */
    public long keepMicros() {
        return 0;
    }

    /** What pages in browsers have to do with the record; null if no page may send it and none receives it. */
    public @Nullable BrowserCodec browser() {
        return null;
    }

    /**
     * {@return an upper bound of the bytes that {@link #write} takes for a message} Codecs of messages that differ in size
     * override it.
     *
     * @param message the message
     */
    public int bound(M message) {
        return size;
    }

    /**
     * Writes the message.
     *
     * @param message the message
     * @param block gets it
     * @param offset where it begins
     * @return the offset after its last byte
     * @throws IllegalArgumentException if a component is null
     * @throws ConcurrentModificationException if it has grown since {@link #bound}, and the block is too small for it
     */
    public abstract int write(M message, Block block, int offset);

    /**
     * Reads what {@link #write} wrote at this offset. Trusts the bytes: those of another process need a {@link #check}.
     *
     * @param block contains the message
     * @param offset where it begins
     * @return the message
     */
    public abstract M read(Block block, int offset);

    /**
     * Checks bytes that came from another process. Afterwards {@link #read} finds a message at this offset, touches no
     * byte outside it, and allocates no more than the message's size justifies. Runs no user code: the constructors of
     * records run in {@link #read}, and may throw there.
     *
     * <p>Accepts all that {@link #bound} accepts and {@link #write} writes. Allocates nothing unless it throws.
     *
     * <p>Codecs override it unless all messages have one size and may consist of any bytes.
     *
     * @param block contains the bytes
     * @param from the offset of the message
     * @param to the offset after the last byte that the message may have, at least {@code from}
     * @return the offset after the message, at most {@code to}
     * @throws MalformedMessageException if there is no message; names the record and the component, but no values
     */
    public int check(Block block, int from, int to) {
        if (size > to - from) {
            throw BlockCheck.missing(type.getSimpleName());
        }
        return from + size;
    }

    /**
     * For generated code: a map whose iterator meets no key twice, which {@link #check} would refuse. That of a concurrent
     * map can, if the key is removed and put again meanwhile. That of a {@code HashMap} throws then.
     */
    protected static <K, V> Map<K, V> distinct(Map<K, V> map) {
        return map instanceof HashMap ? map : new LinkedHashMap<>(map);
    }

    /** For generated code: names the cause if writing ran past the end of a block. Otherwise user code has thrown. */
    protected static RuntimeException explained(IndexOutOfBoundsException thrown, Block block, String what) {
        return block.cursor() <= block.capacity() ? thrown
                : new ConcurrentModificationException(what + " grew while it was being written, and was not sent;"
                        + " send a copy of each list, map or array that another thread changes");
    }

    /** For generated code: rejects null in a message and names the component. */
    protected static <T> T present(@Nullable T value, String component) {
        if (value == null) {
            throw new IllegalArgumentException(component + " is null; messages carry no nulls without @Nullable");
        }
        return value;
    }
}
