package io.kay.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.internal.link.guest.Guest;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/** A page without a browser that notes what its alarms are told. */
final class AlarmPage implements Guest.Receiver {

    static final String DISMISSED = "dismissed";

    final List<Object> heard = new CopyOnWriteArrayList<>();

    AlarmPage(Engine system) {
        GuestHost gate = system.guests().orElseThrow();
        int alarms = Id.type(gate.registry().all(Alarm.class).bits());
        Objects.requireNonNull(gate.admit(Set.of(alarms))).join(this);
    }

    @Override
    public void message(MessageType type, long to, Block block, int at, int bytes) {
        heard.add(type.untyped().read(block, at));
    }

    @Override
    public void question(MessageType type, long to, long number, Block block, int at, int bytes) {
        heard.add(type.codec().type());
    }

    @Override
    public void answer(long number, byte outcome, Block block, int at, int bytes) {
        heard.add(number);
    }

    @Override
    public void dismissed() {
        heard.add(DISMISSED);
    }
}
