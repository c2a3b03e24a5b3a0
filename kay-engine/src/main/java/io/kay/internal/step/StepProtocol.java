package io.kay.internal.step;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.UnknownMessageException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.panic.PanicSummary;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.turn.Bytes;

/** What the leader of a step and its domains tell each other. A change of these bytes needs a new name for the service. */
final class StepProtocol {

    static final String SERVICE = "steps/2";

    private static final int ANNOUNCE = 0;
    private static final int BEGIN = 1;
    private static final int POLL = 2;
    private static final int END = 3;

    private static final int NO_FAILURE = 0;
    private static final int PANIC = 1;
    private static final int TIMEOUT = 2;
    private static final int UNKNOWN_MESSAGE = 3;
    private static final int REFUSAL = 4;
    private static final int LOSS = 5;

    private StepProtocol() {}

    sealed interface Request {

        /** The id of the step. */
        String step();
    }

    /**
     * Tells all partitions of the broadcast, after the messages that they have already.
     *
     * @param domains all that take part
     * @param message the name of its class
     */
    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    record Announce(String step, List<Integer> domains, long to, String message, String schema, byte[] payload,
            long limitNanos) implements Request {}

    record Begin(String step) implements Request {}

    /** Asks for a report when the domain has received so many messages of the step, and has handled them. */
    record Poll(String step, long expected) implements Request {}

    /** Lets the domain forget the step. Unless that was cut short, the response waits until its changes are durable. */
    record End(String step, boolean whole) implements Request {}

    /**
     * What a domain has done of a step.
     *
     * @param holds how often the step was held there, which changes with any work
     * @param sent the numbers of messages to each of {@link Announce#domains}
     * @param failure what cuts the step short
     * @param unhandled only in the response to {@link End}
     */
    record Report(boolean idle, long holds, long received, List<Long> sent, @Nullable RuntimeException failure,
            @Nullable Failures unhandled) {

        static Report ended(@Nullable Failures unhandled) {
            return new Report(true, 0, 0, List.of(), null, unhandled);
        }

        static Report of(RuntimeException failure) {
            return new Report(false, 0, 0, List.of(), failure, null);
        }
    }

    static byte[] write(Request request) {
        return Bytes.of(out -> {
            out.writeUTF(request.step());
            switch (request) {
                case Announce announce -> write(announce, out);
                case Begin _ -> out.writeByte(BEGIN);
                case Poll poll -> {
                    out.writeByte(POLL);
                    out.writeLong(poll.expected);
                }
                case End end -> {
                    out.writeByte(END);
                    out.writeBoolean(end.whole);
                }
            }
        });
    }

    private static void write(Announce announce, DataOutputStream out) throws IOException {
        out.writeByte(ANNOUNCE);
        writeNumbers(announce.domains, out);
        out.writeLong(announce.to);
        writeText(announce.message, out);
        writeText(announce.schema, out);
        Bytes.write(out, announce.payload);
        out.writeLong(announce.limitNanos);
    }

    static Request readRequest(byte[] bytes) {
        return Bytes.parse(bytes, in -> {
            String step = in.readUTF();
            int kind = in.readByte();
            return switch (kind) {
                case ANNOUNCE -> new Announce(step, readNumbers(in).stream().map(Long::intValue).toList(),
                        in.readLong(), readText(in), readText(in), Bytes.read(in), in.readLong());
                case BEGIN -> new Begin(step);
                case POLL -> new Poll(step, in.readLong());
                case END -> new End(step, in.readBoolean());
                default -> throw new IOException("A request about a step has the unknown kind " + kind);
            };
        });
    }

    static byte[] write(Report report) {
        return Bytes.of(out -> {
            out.writeBoolean(report.idle);
            out.writeLong(report.holds);
            out.writeLong(report.received);
            writeNumbers(report.sent, out);
            RuntimeException failure = report.failure;
            out.writeByte(switch (failure) {
                case null -> NO_FAILURE;
                case PanickedException _ -> PANIC;
                case AskTimeoutException _ -> TIMEOUT;
                case UnknownMessageException _ -> UNKNOWN_MESSAGE;
                case KayException _ -> LOSS;
                default -> REFUSAL;
            });
            if (failure instanceof PanickedException panicked) {
                Bytes.write(out, PanicSummary.of(panicked.panic()));
            } else if (failure != null) {
                writeText(String.valueOf(failure.getMessage()), out);
            }
            write(report.unhandled, out);
        });
    }

    private static void write(@Nullable Failures failures, DataOutputStream out) throws IOException {
        out.writeLong(failures == null ? 0 : failures.count());
        if (failures != null) {
            out.writeBoolean(failures.pauses());
            Bytes.write(out, failures.first() instanceof HandlerFailedException undone ? FailureSummary.of(undone)
                    : PanicSummary.of(failures.first().panic()));
        }
    }

    static Report readReport(int domain, byte[] bytes) {
        return Bytes.parse(bytes, in -> new Report(in.readBoolean(), in.readLong(), in.readLong(), readNumbers(in),
                failure(domain, in), unhandled(domain, in)));
    }

    private static @Nullable Failures unhandled(int domain, DataInputStream in) throws IOException {
        long count = in.readLong();
        return count == 0 ? null
                : new Failures(count, in.readBoolean() ? PanicSummary.read(domain, Bytes.read(in))
                        : Objects.requireNonNull(FailureSummary.read(Bytes.read(in))));
    }

    private static @Nullable RuntimeException failure(int domain, DataInputStream in) throws IOException {
        return switch (in.readByte()) {
            case NO_FAILURE -> null;
            case PANIC -> PanicSummary.read(domain, Bytes.read(in));
            case TIMEOUT -> new AskTimeoutException(readText(in));
            case UNKNOWN_MESSAGE -> new UnknownMessageException(readText(in));
            case REFUSAL -> new IllegalStateException(readText(in));
            default -> lost(domain, readText(in));
        };
    }

    static DomainLostException lost(int domain, @Nullable String why) {
        return new DomainLostException("A step has lost domain " + domain
                + ", so its broadcast may have reached only some instances: " + why);
    }

    private static void writeNumbers(List<? extends Number> numbers, DataOutputStream out) throws IOException {
        out.writeInt(numbers.size());
        for (Number number : numbers) {
            out.writeLong(number.longValue());
        }
    }

    private static List<Long> readNumbers(DataInputStream in) throws IOException {
        List<Long> numbers = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            numbers.add(in.readLong());
        }
        return numbers;
    }

    private static void writeText(String text, DataOutputStream out) throws IOException {
        Bytes.write(out, text.getBytes(StandardCharsets.UTF_8));
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(Bytes.read(in), StandardCharsets.UTF_8);
    }
}
