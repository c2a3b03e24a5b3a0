package io.kay.internal.timer;

import java.util.Collection;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.kay.Timer;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.RowAccess;

/** Writes down the timers of a callee, for {@link HandlerTimers#apply} when its transaction is committed. Owner only. */
public final class StagedTimers extends TimerSetter {

    private final BiFunction<Object, byte[], EncodedMessage> encoder;
    private final Supplier<Collection<byte[]>> commands;

    /**
     * The timers of one run.
     *
     * @param commands throws after that run
     */
    public StagedTimers(Timers all, BiFunction<Object, byte[], EncodedMessage> encoder,
            Supplier<Collection<byte[]>> commands) {
        super(all.system, all.homes, all.names);
        this.encoder = encoder;
        this.commands = commands;
    }

    @Override
    EncodedMessage encode(Object message, byte[] key) {
        return encoder.apply(message, key);
    }

    @Override
    Timer set(TimerSpec spec) {
        byte[] command = add(new TimerCommand(spec.name() == null ? Envelope.SET_TIMER : Envelope.SET_NAMED_TIMER, spec,
                0, 0, 0, 0));
        return () -> commands.get().remove(command);
    }

    @Override
    void cancel(String name) {
        var _ = add(TimerCommand.cancel(name));
    }

    private byte[] add(TimerCommand command) {
        byte[] bytes = command.encode().bytes().toArray(RowAccess.BYTE);
        commands.get().add(bytes);
        return bytes;
    }
}
