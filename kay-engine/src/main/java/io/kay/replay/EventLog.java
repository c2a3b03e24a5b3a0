package io.kay.replay;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.JournalException;
import io.kay.door.Entry;
import io.kay.door.Ingress;
import io.kay.door.Policy;
import io.kay.message.Block;
import io.kay.message.Moment;
import io.kay.route.Mailbox;
import io.kay.route.RegisteredType;
import io.kay.timer.Tick;
import io.kay.timer.Ticks;

/** Appends events to the journal, each behind all messages that the inboxes have got. Any thread. */
final class EventLog implements Ticks.Recorder {

    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);

    private final Ingress ingress;
    private final Ticks ticks;

    record Appended(Moment moment, long ticket) {}

    EventLog(Ingress ingress, Ticks ticks) {
        this.ingress = ingress;
        this.ticks = ticks;
    }

    boolean isOn() {
        return ingress.log().isOn();
    }

    @Override
    public boolean tick(Mailbox to, boolean paused) {
        return tick(to, paused, false);
    }

    @Override
    public void bringTime(Mailbox to) {
        try {
            var _ = tick(to, false, true);
        } catch (ActorSystemStoppedException e) {
            LOG.trace("Nothing fires while the system stops", e);
        }
    }

    /** Waits for no disk: whatever is acknowledged later makes the tick durable too. */
    private boolean tick(Mailbox to, boolean paused, boolean busy) {
        RegisteredType<?> type = to.type();
        Block record =
                EventCodec.write(new Event.Ticked(type.number(), to.index(), type.mailboxes().size(), paused, busy));
        try (Entry entry = ingress.admit(Policy.ENGINE, 0)) {
            entry.appendEvent(record);
            ticks.put(to, new Tick(entry.moment().now(), entry.moment().uptime(), paused));
            return true;
        } catch (JournalException e) { // the journal has logged why
            LOG.trace("The timers and alarms of {} wait for the journal", to, e);
            return false;
        }
    }

    /** Throws a {@link JournalException} if the journal refuses the event. */
    Appended append(Event event) {
        Block record = EventCodec.write(event);
        try (Entry entry = ingress.admit(Policy.RESULT, 0)) {
            long ticket = entry.appendEvent(record);
            return new Appended(entry.moment(), ticket);
        }
    }

    void await(long ticket) {
        if (isOn()) {
            ingress.log().await(ticket);
        }
    }
}
