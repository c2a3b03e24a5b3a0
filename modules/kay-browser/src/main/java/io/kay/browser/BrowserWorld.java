package io.kay.browser;

import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.api.Internal;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.message.Block;

/**
 * The actors of one page, for as long as it has its number in ids. One thread runs them, and only while {@link #turn} is
 * called. It runs the same generated code as a server.
 *
 * <p>A handler that throws pauses nothing. The state of its instance is set back, the message is skipped, and
 * {@link PagePort#failed} is told. A page has nobody who could resolve a panic.
 */
@Internal
public final class BrowserWorld {

    /** A turn handles at most this many messages, so that the page can draw in between. */
    private static final int MOST = 10_000;

    private final PagePort port;
    private final PageTypes types;
    private final PageTimers timers = new PageTimers();
    private final PageReplies replies = new PageReplies(timers);
    private final PageOutput output;
    private final PageMail mail;
    private final PageInput input;
    private final HandlerWorld world;
    private final PageTicks ticks;
    private final ArrayDeque<PageBroadcast> broadcasts = new ArrayDeque<>();
    /** The call of a handler that has begun and not ended. After a trap of WebAssembly the next turn finds it. */
    private @Nullable Call running;
    /** The same for the handler of an alarm. */
    private @Nullable PageType firing;

    /**
     * A call of a handler.
     *
     * @param id the instance, 0 in a broadcast
     * @param number of the question or the awaited birth, 0 if it was neither
     */
    private record Call(PageType type, MessageType message, byte kind, long id, long number, int asker) {}

    /**
     * Starts the actors of a page.
     *
     * @param program what the page consists of
     * @param argument for {@link PageStart#start}
     * @param address what the server said
     * @param port the page
     */
    public BrowserWorld(PageProgram program, String argument, PageAddress address, PagePort port) {
        this.port = port;
        MessageTypes messages = program.messageTypes();
        PageClock clock = new PageClock(port);
        this.types = new PageTypes(program, address, messages, clock);
        this.output = new PageOutput(port, address, messages);
        this.mail = new PageMail(port, types, messages, output, replies);
        this.input = new PageInput(mail, output, replies);
        this.world = new HandlerWorld(port, mail, types, timers, clock);
        this.ticks = new PageTicks(types.withAlarms(), mail, clock);
        run(entered -> program.start().start(entered, argument));
    }

    /**
     * Lets code that is no actor send, spawn and start timers.
     *
     * @param code gets the world, and may use it until it returns
     */
    public void run(Consumer<World> code) {
        world.enter();
        try {
            code.accept(world);
        } finally {
            world.leave();
        }
    }

    /**
     * Asks one instance on behalf of code that is no actor.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @param answer gets the value or the reason why there is none, in a later turn
     */
    public <A, R> void ask(Id<A> to, Question<? super A, R> question,
            BiConsumer<@Nullable R, @Nullable Throwable> answer) {
        mail.ask(to.bits(), mail.messages().of(question), question, new PageReplies.Asker() {
            @Override
            @SuppressWarnings("unchecked") // the codec of the question has read it
            public void succeed(Object value) {
                answer.accept((R) value, null);
            }

            @Override
            public void fail(Throwable reason) {
                answer.accept(null, reason);
            }
        }, port.nanoTime(), HandlerWorld.nanos(HandlerWorld.ASK_TIMEOUT));
    }

    /**
     * Takes what the server or an actor written in JavaScript has sent. The next turn handles it.
     *
     * @param frame messages, questions and answers up to its end, which the caller may use again
     */
    public void received(Block frame) {
        input.read(frame);
    }

    /** The connection to the server has ended. Questions to it fail; everything else continues. */
    public void disconnected() {
        replies.failOutside(KayException.inDoubt(new NoSuchInstanceException(
                "The connection to the server has ended; the question may have been handled or not")));
    }

    /**
     * {@return the number of living instances}
     *
     * @param actorType an actor type
     */
    public int count(Class<?> actorType) {
        int count = 0;
        for (PageType type : types.at(types.all(actorType).bits())) {
            count += type.instances().count();
        }
        return count;
    }

    /**
     * Handles what waits and what is due.
     *
     * @return nanoseconds until something is due; 0 if more waits already, less than 0 if nothing does
     */
    public long turn() {
        if (running != null) {
            failed(running, trapped());
        } else if (firing != null) {
            alarmFailed(firing, trapped());
        }
        int left = MOST;
        long now = port.nanoTime();
        while (left > 0 && timers.run(now)) { // first, or actors that are always busy would hold them up
            left--;
        }
        ticks.post();
        while (left > 0 && (step() || timers.run(port.nanoTime()))) {
            left--;
        }
        output.flush();
        return left == 0 ? 0 : sooner(timers.next(port.nanoTime()), ticks.next());
    }

    private static long sooner(long one, long other) {
        return one == PageTimers.NEVER || other == PageTimers.NEVER ? Math.max(one, other) : Math.min(one, other);
    }

    private static IllegalStateException trapped() {
        return new IllegalStateException(
                "The program was interrupted, by a division by zero or too many calls inside each other");
    }

    /** Handles one message or alarm. Returns false if none waits. */
    private boolean step() {
        PageBroadcast broadcast = broadcasts.peek();
        if (broadcast != null) {
            run(broadcast);
            return true;
        }
        PageType due = ticks.findDue();
        if (due != null) {
            fire(due);
            return true;
        }
        Block block = mail.next();
        if (block == null) {
            return false;
        }
        int at = PageInbox.take(block);
        if (Envelope.tag(block, at) == PageMail.TICK) {
            ticks.begin();
            return true;
        }
        MessageType message = mail.messages().of(Envelope.tag(block, at));
        long to = Envelope.recipient(block, at);
        byte kind = Envelope.kind(block, at);
        PageType type = types.of(to);
        if (type == null) {
            int payload = at + Envelope.size(kind);
            for (PageType each : types.at(to)) {
                if (each.understands(message)) {
                    broadcasts.add(new PageBroadcast(each, message, block, payload));
                }
            }
        } else {
            boolean asked = kind == Envelope.QUESTION;
            boolean awaited = asked || kind == Envelope.TRY_SPAWN;
            handle(new Call(type, message, kind, to, awaited ? Envelope.number(block, at) : 0,
                    asked ? Envelope.asker(block, at) : PageMail.INSIDE), block, at + Envelope.size(kind));
        }
        return true;
    }

    private void handle(Call call, Block block, int payload) {
        PageType type = call.type;
        int row = type.instances().find(call.id);
        if (row == PageInstances.NONE && !Envelope.isSpawn(call.kind)) {
            dead(call);
            return;
        }
        begin(call);
        try {
            switch (call.kind) {
                case Envelope.SPAWN -> type.spawn(call.id, call.message, block, payload, world);
                case Envelope.TRY_SPAWN -> {
                    type.spawn(call.id, call.message, block, payload, world);
                    end(type);
                    replies.succeed(call.number, new Id<>(call.id));
                    return;
                }
                case Envelope.QUESTION -> {
                    Object answer = type.answer(row, call.message, block, payload, world);
                    Runnable told = mail.answer(call.message, call.number, call.asker, answer);
                    end(type);
                    told.run();
                    return;
                }
                default -> type.receive(row, call.message, block, payload, world);
            }
            end(type);
        } catch (Throwable thrown) { // also errors: the other actors continue
            failed(call, thrown);
        }
    }

    private void run(PageBroadcast broadcast) {
        Object message = null;
        try {
            message = broadcast.next();
        } catch (Throwable thrown) { // the constructor of the record is user code
            port.failed(broadcast.type().definition().type().getName(), name(broadcast.message()), thrown.toString());
        }
        if (message == null) {
            broadcasts.remove();
            return;
        }
        Call call = new Call(broadcast.type(), broadcast.message(), Envelope.MESSAGE, 0, 0, 0);
        begin(call);
        try {
            broadcast.run(message, world);
            end(call.type);
        } catch (Throwable thrown) { // also errors: the other actors continue
            failed(call, thrown);
        }
    }

    private void fire(PageType type) {
        firing = type;
        world.enter();
        try {
            type.alarms().fire(world);
            end(type);
        } catch (Throwable thrown) { // also errors: the other actors continue
            alarmFailed(type, thrown);
        }
    }

    private void alarmFailed(PageType type, Throwable thrown) {
        type.rollBack();
        String alarm = type.alarms().skip();
        end(type);
        port.failed(type.definition().type().getName(), alarm, thrown.toString());
    }

    private void begin(Call call) {
        running = call;
        world.enter();
    }

    private void end(PageType type) {
        running = null;
        firing = null;
        world.leave();
        type.leave();
        type.closeAbandoned(port);
    }

    /** A handler threw: its instance is as before, or dies if it was being born. */
    private void failed(Call call, Throwable thrown) {
        PageBroadcast broadcast = broadcasts.peek();
        if (Envelope.isSpawn(call.kind)) {
            call.type.instances().remove(call.type.lastRow());
        } else {
            call.type.rollBack();
        }
        if (broadcast != null) {
            broadcast.skip();
        }
        end(call.type);
        if (Envelope.isSpawn(call.kind) && thrown instanceof RefusedException) {
            refused(call, thrown);
            return;
        }
        if (call.message.codec().kind() == MessageCodec.Kind.QUESTION && thrown instanceof RefusedException) {
            if (call.number != 0) {
                mail.noAnswer(call.number, call.asker, Envelope.UNKNOWN, thrown); // a server trusts no reason of a page
            }
            return;
        }
        port.failed(call.type.definition().type().getName(), name(call.message), thrown.toString());
        if (call.number != 0) {
            mail.noAnswer(call.number, call.asker, Envelope.PANICKED,
                    PagePanics.exception(call.type.definition().name(), new Id<>(call.id), name(call.message), thrown));
        }
    }

    /** Who asked for the instance is told why it is not born, else the log is. */
    private void refused(Call call, Throwable reason) {
        if (call.kind == Envelope.TRY_SPAWN) {
            replies.fail(call.number, reason);
        } else {
            port.log(call.type.definition().name() + " refused a birth: " + reason.getMessage());
        }
    }

    private static String name(MessageType message) {
        return message.codec().name();
    }

    private void dead(Call call) {
        if (call.number == 0) {
            mail.dead(call.id, call.message);
        } else {
            mail.noAnswer(call.number, call.asker, Envelope.NO_INSTANCE,
                    new NoSuchInstanceException(call.type.definition().name() + " "
                            + new Id<>(call.id) + " is dead and cannot answer "
                            + call.message.codec().type().getSimpleName()));
        }
    }
}
