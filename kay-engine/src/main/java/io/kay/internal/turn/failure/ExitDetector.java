package io.kay.internal.turn.failure;

import java.util.Map;

import io.kay.internal.guard.Text;

/**
 * Recognises threads that called {@link System#exit}: they never come back, and wait for shutdown hooks that may want to
 * stop the system. Any thread.
 */
public final class ExitDetector {

    private static final String EXITED = "The handler called System.exit; a retry may end the process again."
            + " Call Engine.stopInBackground instead, or exit on another thread";

    /** The class in which the JVM runs its shutdown; {@link Runtime#exit} calls it last, and it never returns. */
    private static final String SHUTDOWN = "java.lang.Shutdown";
    private static final String LOOP = "io.kay.internal.turn.run.MessageLoop";

    /** The classes that call code of users. By name: the detector is to depend on none of them; a test knows them. */
    static final Map<String, Call> CALLERS =
            Map.of(LOOP, Call.OTHER, "io.kay.internal.turn.run.BroadcastPass", Call.BROADCAST,
                    "io.kay.internal.turn.world.PageOperation", Call.PAGE, "io.kay.internal.route.DeadLetters",
                    Call.OTHER,
                    "io.kay.internal.panic.Panics",
                    Call.OTHER, "io.kay.internal.reply.PendingReply", Call.OTHER, "io.kay.internal.turn.Watch",
                    Call.OTHER,
                    "io.kay.internal.turn.Watches", Call.OTHER, "io.kay.internal.turn.Completions", Call.OTHER,
                    "io.kay.internal.turn.run.AlarmPass",
                    Call.ALARM);

    /** What a worker was doing when it called {@link System#exit}. */
    public enum Call {
        /** A handler of a message or question that was decoded ahead. */
        RECEIVE,
        /** A handler of a birth. */
        SPAWN,
        /** A handler of a question. */
        ASK,
        /** A handler of a broadcast or collect, or a collector. */
        BROADCAST,
        /** A handler of a page of answers. */
        PAGE,
        /** A handler of an alarm. */
        ALARM,
        /** Something that changes no instance: a listener, a continuation, a function of a reply. */
        OTHER
    }

    private ExitDetector() {}

    /** Whether a thread is in {@link System#exit}. */
    public static boolean isIn(Thread thread) {
        return switch (thread.getState()) {
            case NEW, TERMINATED, RUNNABLE -> false; // the last: not yet; whoever asks asks again
            case BLOCKED, WAITING, TIMED_WAITING -> isIn(thread.getStackTrace());
        };
    }

    private static boolean isIn(StackTraceElement[] stack) {
        for (StackTraceElement frame : stack) {
            if (frame.getClassName().equals(SHUTDOWN)) {
                return true;
            }
        }
        return false;
    }

    /** What a worker was doing, by the part of the engine that called code of users. */
    public static Call call(StackTraceElement[] stack) {
        for (StackTraceElement frame : stack) {
            String caller = frame.getClassName();
            Call call = caller.equals(LOOP) ? ofLoop(frame.getMethodName()) : CALLERS.get(caller);
            if (call != null) {
                return call;
            }
        }
        return Call.OTHER;
    }

    /** The cause of the panic that a call becomes. */
    public static Throwable cause(StackTraceElement[] stack) {
        Throwable cause = new IllegalStateException(EXITED);
        cause.setStackTrace(stack);
        return cause;
    }

    /** Whether an exception stands for a call of {@code System.exit}, in this process or an earlier one. */
    static boolean isCause(Throwable thrown) {
        return String.valueOf(Text.message(thrown)).endsWith(EXITED);
    }

    private static Call ofLoop(String method) {
        return switch (method) {
            case "receive" -> Call.RECEIVE;
            case "spawn" -> Call.SPAWN;
            case "ask" -> Call.ASK;
            default -> Call.OTHER;
        };
    }
}
