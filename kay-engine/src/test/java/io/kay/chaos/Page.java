package io.kay.chaos;

import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.internal.link.guest.Guest;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

/** A page without a browser, connected to one run of a system. */
final class Page implements Guest.Receiver {

    private final GuestHost gate;
    private final Guest guest;
    private final Runnable delivery;
    private final Consumer<Fact> facts;

    Page(Engine system, Consumer<Fact> facts) {
        this.facts = facts;
        this.gate = system.guests().orElseThrow();
        this.delivery = gate.deliverByCaller();
        this.guest = Objects.requireNonNull(gate.admit(Set.of(Id.type(gate.registry().all(Screen.class).bits()))));
        guest.join(this);
    }

    void receive() {
        delivery.run();
    }

    void ask(Id<Wallet> wallet, Wallet.Transfer transfer) {
        MessageType type = gate.registry().messages().of(transfer);
        byte[] bytes = new byte[type.bound(transfer)];
        int length = type.untyped().write(transfer, EncodedMessage.open(bytes), 0);
        guest.ask(wallet.bits(), type, transfer.order(), Arrays.copyOf(bytes, length));
    }

    @Override
    public void message(MessageType type, long to, Block block, int at, int bytes) {
        facts.accept(Fact.seen(Output.MESSAGE_TO_PAGE, ((Screen.Shown) type.untyped().read(block, at)).digest()));
    }

    @Override
    public void question(MessageType type, long to, long number, Block block, int at, int bytes) {
        throw new AssertionError("No wallet asks a page");
    }

    @Override
    public void answer(long number, byte outcome, Block block, int at, int bytes) {
        if (outcome == Envelope.ANSWERED) {
            facts.accept(Fact.answered(Output.ANSWER_TO_PAGE, number, block.getLong(at)));
        }
    }
}
