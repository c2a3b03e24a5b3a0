package io.kay.internal.dispatch.plain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.internal.row.StateField;

/** Stands for the history of {@link Hoard}s. The written part of each collection must lead from before to after. */
final class RecordedParts implements EventSink {

    /** The fields for which that has failed. */
    final List<String> wrong = new ArrayList<>();

    @Override
    public Set<Class<?>> publishers() { return Set.of(); }

    @Override
    public void accept(Object event, Publisher from) { throw new AssertionError("Nobody publishes " + event); }

    @Override
    public Optional<CallRecorder> recorderOf(Class<?> type) {
        if (type != Hoard.First.class) { // so the runs also cover calls that nobody records
            return Optional.empty();
        }
        List<StateField> fields = ActorTypeDefinitions.of(type).layout().fields();
        return Optional.of((call, _) -> IntStream.range(0, fields.size())
                .filter(call::isWritten)
                .filter(field -> !leads(copy(call.written(field)), copy(call.before(field)), copy(call.after(field))))
                .forEach(field -> wrong.add(fields.get(field).name())));
    }

    /** A large map searches for each key, so comparing it would take quadratic time. */
    private static Object copy(Object shown) {
        return shown instanceof Map<?, ?> map ? new HashMap<>(map) : shown;
    }

    private static CallRecorder.Part copy(CallRecorder.Part part) {
        return new CallRecorder.Part(copy(part.before()), copy(part.after()), part.at());
    }

    private static boolean leads(CallRecorder.Part part, Object before, Object after) {
        if (part.before().equals(part.after())) {
            return before.equals(after);
        } else if (part.before() instanceof List<?> removed) {
            List<Object> list = new ArrayList<>((List<?>) before);
            List<Object> range = list.subList(part.at(), part.at() + removed.size());
            boolean wasThere = range.equals(removed);
            range.clear();
            range.addAll((List<?>) part.after());
            return wasThere && list.equals(after);
        } else if (part.before() instanceof Map<?, ?> removed) {
            Map<Object, Object> map = new HashMap<>((Map<?, ?>) before);
            boolean wasThere = removed.entrySet().stream().allMatch(map.entrySet()::remove);
            map.putAll((Map<?, ?>) part.after());
            return wasThere && map.equals(after);
        }
        return part.before().equals(before) && part.after().equals(after);
    }
}
