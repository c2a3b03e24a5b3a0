package io.kay.internal.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.HandlerScan;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.transaction.CallingTypes;

/**
 * One reason why a broadcast of a message misses the fast loop.
 *
 * @param message the class name of the message
 * @param reason a sentence that says what happens, and why
 * @param remedy a sentence that names the way out
 */
public record SlowBroadcast(String message, String reason, String remedy) {

    /** Reads class files, and nothing that changes while the system runs. */
    public static List<SlowBroadcast> of(RegisteredType<?> registered) {
        ActorTypeDefinition<?> type = registered.definition();
        boolean calls = registered.undoes() && CallingTypes.calls(type);
        List<SlowBroadcast> found = new ArrayList<>();
        for (int handler = 0; handler < type.handled().size(); handler++) {
            MessageCodec<?> codec = type.handled().get(handler);
            if (codec.kind() == MessageCodec.Kind.SPAWNING
                    || codec.type().getPackageName().equals("io.kay.internal.message")) {
                continue;
            }
            String message = codec.name();
            if (codec.requestIdName() != null) {
                found.add(new SlowBroadcast(message, "Each instance runs alone, as it remembers the request id.",
                        "Broadcast a message without @RequestId."));
            }
            Optional<String> byKay = calls ? CallingTypes.whyKayCalls(type, handler) : Optional.empty();
            byKay.map(why -> new SlowBroadcast(message, "Each instance runs alone, as " + why + ".",
                    "Keep the state that broadcasts change in a type without that."))
                    .ifPresent(found::add);
            if (calls && byKay.isEmpty()) {
                HandlerScan.whyCalling(type, handler)
                        .map(why -> new SlowBroadcast(message,
                                "Each instance runs alone, as it may call another one: " + why + ".",
                                "Send a message in place of a call, or move that code to a handler of its own."))
                        .ifPresent(found::add);
            }
            HandlerScan.whyCopied(type, handler)
                    .map(why -> new SlowBroadcast(message,
                            "Each instance gets its own copy of the message, which has an array or another mutable part: "
                                    + why + ".",
                            "Only read that part, here or in static or final methods, or pass a List of immutable values."))
                    .ifPresent(found::add);
            HandlerScan.whyAllFields(type, handler)
                    .map(why -> new SlowBroadcast(message, "All fields are loaded and stored, as " + why + ".",
                            "Pass the values that the other code needs, or run without the agent if one is named."))
                    .ifPresent(found::add);
            HandlerScan.comparedField(type, handler)
                    .map(field -> new SlowBroadcast(message,
                            "The field " + field + " is decoded and compared, as its value can change in place.",
                            "Make it a record or a List, or use fields of primitive types."))
                    .ifPresent(found::add);
        }
        return found;
    }
}
