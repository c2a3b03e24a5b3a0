package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.AlarmModel;
import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.Reach;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.ReachScanner;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;

/**
 * Chooses for each handler whether it works on fields of the flyweight or on staged rows.
 *
 * <p>A handler works on a copy of its numbers, ids, enums, times and bounded lists. Texts, decimals, alarms and growing
 * values are read and written in place. Its calls within the actor and its supertypes are followed:
 * <ul>
 * <li>With up to 18 loads and stores, it works on fields that are loaded before the call and stored after it. A number
 *     that it sets counts twice, and a growing list or map six times.
 * <li>With more, or with a bounded list, it works on an array to which a batch of rows is copied. Of wide rows and of
 *     columns, only the words that it uses are copied.
 * <li>If it passes {@code this} on, calls a method of a supertype without source, or is not compiled by javac, its
 *     reach is unknown. It works on the same array, and counts as writing.
 * </ul>
 *
 * <p>The choice affects only speed. An access that was not seen here, as by a function kept in a field, is stored and
 * rolled back like any other.
 */
final class BufferPlan {

    /** HotSpot inlines no more loads and stores of a segment into one loop, beside the handler. */
    private static final int MAX_ACCESSES = 18;
    /** What reading a growing list or map is expected to take of them. */
    private static final int ACCESSES_OF_VIEW = 6;
    /** Up to this size, a handler of unknown reach gets the whole row. Beyond it, the stage learns what it uses. */
    private static final int SMALL_ROW = 512;

    sealed interface Buffer {}

    /** The cells that are loaded before a call, and those of them that are stored after it. */
    record Fields(List<Cell> loaded, List<Cell> stored) implements Buffer {}

    /** Masks of words, as in {@code io.kay.internal.dispatch.Stage}. */
    record Staged(long reads, long writes) implements Buffer {}

    private final RowLayout layout;
    private final List<Buffer> buffers = new ArrayList<>();
    private final List<Integer> readOnly = new ArrayList<>();
    private final List<Cell> held = new ArrayList<>();

    BufferPlan(Mirrors mirrors, ActorModel actor) {
        this.layout = actor.rows();
        for (Handler handler : actor.handlers()) {
            Reach reach = reach(mirrors, actor, handler.method());
            // The engine itself writes the row at a birth and for a request.
            if (reach.readsOnly() && handler.kind() != MessageKind.SPAWNING && handler.request().isEmpty()) {
                readOnly.add(buffers.size());
            }
            buffers.add(choose(reach));
        }
        for (AlarmModel alarm : actor.alarms()) {
            buffers.add(choose(alarm.handler().map(method -> reach(mirrors, actor, method)).orElse(Reach.NOTHING)));
        }
    }

    private static Reach reach(Mirrors mirrors, ActorModel actor, ExecutableElement handler) {
        if (actor.isPlain()) {
            return actor.reaches().getOrDefault(handler.getSimpleName().toString(), Reach.UNKNOWN);
        }
        var trees = mirrors.trees();
        return trees == null ? Reach.UNKNOWN
                : new ReachScanner(trees, mirrors, actor.type(), actor.rows().properties(), List.of()).of(handler);
    }

    private Buffer choose(Reach reach) {
        if (!reach.complete() && !layout.columnar() && layout.stride() <= SMALL_ROW) {
            return new Staged(-1, -1);
        }
        List<Cell> loaded = cells(reach.used());
        List<Cell> stored = cells(reach.written());
        List<Cell> more = loaded.stream().filter(cell -> !held.contains(cell)).toList();
        long accesses = loaded.size() + stored.size()
                + ACCESSES_OF_VIEW * fields(reach.used()).filter(BufferPlan::isListOrMap).count();
        if (reach.complete() && (accesses <= MAX_ACCESSES || loaded.isEmpty()) && held.size() + more.size() <= Long.SIZE
                && fields(reach.used()).noneMatch(RowLayout.Field::isBoundedList)) {
            held.addAll(more);
            return new Fields(loaded, stored);
        }
        return new Staged(words(reach.used()), words(reach.written()));
    }

    private static boolean isListOrMap(RowLayout.Field field) {
        return field.shape() instanceof Shape.Growing growing && growing.kind().isView()
                && growing.kind() != GrowingKind.EXTERNAL;
    }

    private Stream<RowLayout.Field> fields(Set<String> properties) {
        return layout.fields().values().stream().filter(field -> properties.contains(field.path().split("\\.", 2)[0]));
    }

    private List<Cell> cells(Set<String> properties) {
        return Stream.concat(properties.contains(Reach.ID) ? Stream.of(Cell.ID) : Stream.empty(),
                fields(properties).flatMap(field -> Cell.of(field).stream())).toList();
    }

    private long words(Set<String> properties) {
        long mask = properties.contains(Reach.ID) ? 1 : 0;
        for (RowLayout.Field field : fields(properties).filter(BufferPlan::isBuffered).toList()) {
            for (int word = field.offset() / Long.BYTES; word * Long.BYTES < field.offset() + field.size(); word++) {
                mask |= 1L << word;
            }
        }
        return mask;
    }

    /** Whether handlers work on a copy of a value. */
    static boolean isBuffered(RowLayout.Field field) {
        return field.isBoundedList() || !Cell.of(field).isEmpty();
    }

    /** By the numbers of the handlers; those of alarms follow those of messages. */
    List<Buffer> buffers() {
        return buffers;
    }

    /** The numbers of the handlers that are expected to write nothing. */
    List<Integer> readOnly() {
        return readOnly;
    }

    /** The cells that have a field. An index here is a bit in the flyweight's masks. */
    List<Cell> held() {
        return held;
    }
}
