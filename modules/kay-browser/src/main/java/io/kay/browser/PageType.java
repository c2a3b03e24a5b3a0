package io.kay.browser;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.World;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateBefore;
import io.kay.message.Block;

/** One actor type of a page: its instances, and the calls of their handlers. */
final class PageType {

    private static final int NO_HANDLER = -1;

    private final ActorTypeDefinition<?> definition;
    private final PageTails tails;
    private final PageInstances instances;
    private final Dispatcher dispatcher;
    private final PageAlarms alarms;
    /** By tag of the message. */
    private final int[] handlers;
    private final int[] payload = new int[1];
    private final int[] row = new int[1];

    PageType(ActorTypeDefinition<?> definition, long firstId, MessageTypes messages, PageObjects objects,
            PageClock clock) {
        this.definition = definition;
        this.tails = new PageTails(definition.layout());
        this.instances = new PageInstances(definition.layout(), tails, firstId);
        this.dispatcher = definition.dispatcher(objects.of(definition.type()), tails);
        this.alarms = new PageAlarms(definition, instances, dispatcher, clock);
        this.handlers = new int[messages.size()];
        Arrays.fill(handlers, NO_HANDLER);
        List<MessageCodec<?>> handled = definition.handled();
        for (int handler = 0; handler < handled.size(); handler++) {
            handlers[messages.ofClass(handled.get(handler).type()).tag()] = handler;
        }
    }

    ActorTypeDefinition<?> definition() {
        return definition;
    }

    PageInstances instances() {
        return instances;
    }

    PageAlarms alarms() {
        return alarms;
    }

    boolean understands(MessageType message) {
        return handlers[message.tag()] != NO_HANDLER;
    }

    // Calls of handlers. Each may throw; then the caller rolls back.

    void spawn(long id, MessageType message, Block block, int at, World world) {
        int born = instances.add(id);
        alarms.renew(born);
        dispatcher.at(instances.chunk(born), instances.offset(born));
        dispatcher.spawn(handlers[message.tag()], block, at, world);
    }

    void receive(int recipient, MessageType message, Block block, int at, World world) {
        alarms.renew(recipient);
        payload[0] = at;
        row[0] = recipient;
        if (dispatcher.receive(handlers[message.tag()], block, payload, row, instances, 0, 1, world) == 0) {
            instances.remove(recipient);
        }
    }

    @Nullable
    Object answer(int recipient, MessageType message, Block block, int at, World world) {
        alarms.renew(recipient);
        dispatcher.at(instances.chunk(recipient), instances.offset(recipient));
        return dispatcher.answer(handlers[message.tag()], message.untyped().read(block, at), world);
    }

    /** Calls the handler for consecutive rows. Returns how many live; if not all, the row after them has died. */
    int broadcast(int first, int count, MessageType message, Object handled, World world) {
        int living = dispatcher.broadcast(handlers[message.tag()], handled, instances.chunk(first),
                instances.offset(first), count, world);
        if (living < count) {
            instances.remove(first + living);
        }
        return living;
    }

    /** No handler is running. */
    void leave() {
        dispatcher.leave();
    }

    /** The row whose handler was called last. */
    int lastRow() {
        return (int) (dispatcher.row() / definition.layout().stride());
    }

    /** Rolls the instance whose handler was called last back to its state before that call. */
    void rollBack() {
        int failed = lastRow();
        MemorySegment chunk = instances.chunk(failed);
        long offset = instances.offset(failed);
        byte[] was = new byte[definition.layout().stride()];
        MemorySegment.copy(chunk, RowAccess.BYTE, offset, was, 0, was.length);
        dispatcher.before(MemorySegment.ofArray(was));
        StateBefore before = tails.kept().keepBefore(was, chunk, offset);
        tails.kept().forget(before);
        before.image().restore(chunk, offset, tails);
    }

    /** Closes companions whose instances have died or replaced them. */
    void closeAbandoned(PagePort port) {
        while (tails.companions().hasAbandoned()) {
            AutoCloseable companion = tails.companions().pollAbandoned();
            try {
                if (companion != null) {
                    companion.close();
                }
            } catch (Exception e) { // user code: the actors continue
                port.log("A companion of " + definition.name() + " could not be closed: " + e);
            }
        }
    }
}
