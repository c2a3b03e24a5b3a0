package io.kay.imports.read;

import java.io.IOException;
import java.io.InputStream;
import java.lang.IllegalArgumentException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.message.MessageCodec;

/** Makes the calls of one handler from the values of a form, and from the rows of a file. One thread. */
public final class CallReader {

    private final ActorTypeDefinition<?> actor;
    private final ReadOptions options;
    private final RecordShape message;
    private final String requestIdName;
    /** By component, the values that all calls have. */
    private final Map<String, Object> given = new HashMap<>();

    /** The recipient is an id, or the address of a key. */
    public record Call(Object recipient, Object message) {}

    public CallReader(ActorTypeDefinition<?> actor, MessageCodec<?> codec, String requestId, ReadOptions options) {
        this.actor = actor;
        this.options = options;
        ReadOptions ofValues = new ReadOptions(null, null, options.decimalSign(), options.dateOrder(), options.zone(),
                null, Set.of(), Map.of(), new CellOptions(null, List.of(), false, options.cells().listSeparator()));
        this.message =
                new Births<>(codec.type(), ofValues, shapes -> shapes.ofMessage(codec.type(), actor.type())).shape;
        this.requestIdName = Objects.requireNonNull(codec.requestIdName());
        given.put(requestIdName, requestId);
    }

    /** The parameters that have no value yet. */
    public List<ExpectedColumn> parameters() {
        return open(message).stream()
                .map(part -> new ExpectedColumn(part.name(), ExpectedColumn.kindOf(part.shape()),
                        emptyValue(part) == null))
                .toList();
    }

    private List<RecordShape.Component> open(RecordShape record) {
        return record.components.stream().filter(part -> !given.containsKey(part.name())).toList();
    }

    private static @Nullable Object emptyValue(RecordShape.Component part) {
        return part.shape() instanceof Shape.Wrapper wrapper ? wrapper.empty : null;
    }

    /** The parameters that only a file may give, as the address of a request ends up in logs. */
    public List<String> hidden() {
        return open(message).stream().filter(part -> part.shape().secret).map(RecordShape.Component::name).toList();
    }

    /** The column of a file that names the recipients. */
    public String recipientColumn() {
        KeyDefinition key = actor.key();
        String usual = key == null ? "id" : key.name();
        return message.components.stream().anyMatch(part -> part.name().equals(usual)) ? "recipient" : usual;
    }

    /** Gives a parameter the same value in all calls. */
    public void give(String name, String text) {
        RecordShape.Component part = open(message).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "value names \"" + Shown.text(name) + "\"; give each of these once: "
                                + open(message).stream().map(RecordShape.Component::name).toList()));
        if (part.shape().secret) {
            throw new IllegalArgumentException(name + " is hidden; give it in a column of a file");
        }
        try {
            given.put(name, part.shape().ofCell(text));
        } catch (BadValue bad) {
            throw refusal(bad.in(name));
        }
    }

    /** The message of all calls, without a file. */
    public Object message() {
        List<Object> rest = new ArrayList<>();
        for (RecordShape.Component part : open(message)) {
            rest.add(Optional.ofNullable(emptyValue(part))
                    .orElseThrow(() -> new IllegalArgumentException(
                            part.name() + " has no value; fill it in, as by value=" + part.name() + "=…")));
        }
        try {
            return create(rest.toArray(), 0);
        } catch (BadValue bad) {
            throw refusal(bad);
        }
    }

    private static IllegalArgumentException refusal(BadValue bad) {
        return new IllegalArgumentException(bad.at(0).toString().replaceFirst("^Line 0(, column|:) ", ""));
    }

    /** Reads a file that has the recipients, and the parameters without a value. */
    public RowReader<Call> rows(InputStream file) throws IOException {
        String column = recipientColumn();
        return Formats.open(file, new Births<>(Call.class, options, shapes -> {
            RecordShape whole = shapes.ofMessage(message.type, actor.type());
            RecordShape row =
                    new RecordShape(whole, cells -> new Call(Objects.requireNonNull(cells[0]), create(cells, 1)));
            row.components.add(new RecordShape.Component(column, Names.plain(column), shapes.ofAddress(actor, column)));
            row.components.addAll(open(whole));
            row.given = new RecordShape(whole, whole::create);
            row.given.components.addAll(whole.components.stream()
                    .filter(part -> given.containsKey(part.name()) && !part.name().equals(requestIdName))
                    .toList());
            return row;
        }));
    }

    private Object create(@Nullable Object[] rest, int first) {
        @Nullable
        Object[] values = new Object[message.components.size()];
        int next = first;
        for (int i = 0; i < values.length; i++) {
            Object known = given.get(message.components.get(i).name());
            values[i] = known != null ? known : rest[next++];
        }
        return message.create(values);
    }
}
