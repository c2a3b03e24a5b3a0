package io.kay.internal.turn;

import java.lang.reflect.Method;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.World;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.memory.SlotRange;
import io.kay.internal.memory.SlotReservations;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.KeptOutcome;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.OutboxSavepoint;
import io.kay.internal.row.RowView;
import io.kay.internal.turn.failure.FailedCalls;
import io.kay.message.Block;

/** What the engine calls in the place of its own methods, when a fault is planted in the policy undo. */
public final class UndoFaults {

    private static @Nullable SlotRange lastRange;
    private static long lastId;

    private UndoFaults() {}

    public static void publishFullBlock(Outbox.Publisher publisher, int lane) {
        publisher.publishEarly(lane);
        if (publisher instanceof TurnPublisher ofTurn) {
            publishHeld(ofTurn);
        }
    }

    public static Outbox publishHeld(TurnPublisher publisher) {
        Outbox outbox = publisher.outbox();
        for (OutboxSavepoint.Held held; outbox.isHolding() && (held = outbox.nextHeld()) != null;) {
            publisher.publishHeld(held.lane(), held.block());
        }
        return outbox;
    }

    /** Keeps the effects of a handler that has returned: only its answer throws a {@link NullPointerException}. */
    public static boolean keepEffectsIfReturned(FailedCalls failures, Throwable thrown, long instance, Block block,
            int offset, int letter, boolean essential) throws ReflectiveOperationException {
        if (thrown instanceof NullPointerException) {
            var turn = FailedCalls.class.getDeclaredField("turn");
            turn.setAccessible(true);
            ((TurnState) turn.get(failures)).run().savepoint();
        }
        return failures.message(thrown, instance, block, offset, letter, essential);
    }

    public static void runAtOnce(UndoableCall call, Runnable action) {
        action.run();
    }

    public static void publishForWatch(Runner runner) {
        runner.outbox().endSavepoint();
        runner.publishSent();
    }

    /** What a cut does if it meets an open call. */
    public static void holdAtCut(TurnPublisher publisher) {
        publisher.outbox().beginSavepoint();
        publisher.flush();
        publisher.outbox().endSavepoint();
    }

    /** As {@code InstanceStore.decline}, which takes the next version only if the system stores anything. */
    public static void decline(SlotReservations reservations, long[] ids) throws ReflectiveOperationException {
        for (long id : ids) {
            long next = (long) hidden("unborn", long.class).invoke(reservations, id);
            hidden("recycle", long[].class).invoke(reservations, (Object) new long[] {next});
        }
    }

    public static long nextId(SlotRange range) {
        lastRange = range;
        lastId = range.next();
        return lastId;
    }

    /** The next birth gets the last id of the call that has failed. */
    public static void giveBack(SlotReservations reservations, long[] ids) {
        if (lastRange != null && LongStream.of(ids).anyMatch(id -> id == lastId)) {
            lastRange.giveBack();
        }
    }

    private static Method hidden(String name, Class<?> parameter) throws NoSuchMethodException {
        Method method = SlotReservations.class.getDeclaredMethod(name, parameter);
        method.setAccessible(true);
        return method;
    }

    /** As another thread would, it parks some time after the turn that has read the message. */
    public static boolean parkLater(Parking parking, TurnState turn, byte[] letter, Throwable cause, boolean automatic,
            @Nullable RowView before, @Nullable RowView after) {
        turn.mailbox().execute(() -> parking.park(turn, letter, cause, automatic, null, null), _ -> {});
        return true;
    }

    /** A request id remembers a refusal. */
    public static @Nullable Object answerOrRefuse(Dispatcher dispatcher, int handler, Object question, World world) {
        try {
            return dispatcher.answer(handler, question, world);
        } catch (ArithmeticException e) {
            throw new RefusedException("on purpose");
        }
    }

    public static KeptOutcome refuseHandle(MessageType asked, HandlerFailedException failure, boolean isFinal) {
        return KeptOutcome.of(asked, new RefusedException("on purpose"));
    }

    public static void refuseHandle(Answers answers, MessageType asked, int asker, long number,
            HandlerFailedException failure) {
        answers.refused(asked, asker, number, new RefusedException("on purpose"));
    }
}
