package io.kay.random;

import java.util.List;
import java.util.stream.IntStream;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** The actor of a {@link RequestRun}. Each call of a handler has its own number, so a second call shows in the answer. */
@ActorType
abstract class Cashier implements Actor<Cashier> {

    /** The call in a second answer to one handle. */
    static final long TOO_LATE = -1;

    /** What becomes of a question. One that is answered at once is only refused or not. */
    enum Way {
        ANSWERED, REFUSED, ANSWERED_TWICE, PARKED
    }

    record Receipt(long request, long call) {}

    record Hire() implements Spawning<Cashier> {}

    /** Is answered at once. */
    record Pay(@RequestId(keep = "1m") long request, Way way) implements Question<Cashier, Receipt> {}

    /** Is answered by another cashier. */
    record Order(@RequestId(keep = "1m") long request, Way way, Id<Cashier> by) implements Question<Cashier, Receipt> {}

    /** As {@link Order}, but without a request id: its handle leads straight to the asker. */
    record Inquire(long request, Way way, Id<Cashier> by) implements Question<Cashier, Receipt> {}

    record Relay(Answer<Receipt> answer, Receipt receipt, Way way) implements Message<Cashier> {}

    record Unpark() implements Message<Cashier> {}

    /** Has a handler ask, instead of an external thread. */
    record Delegate(int ask) implements Message<Cashier> {}

    record Done() implements Message<Cashier> {}

    record Audit() implements Question<Cashier, List<Receipt>> {}

    private final RequestOracle oracle;

    Cashier(RequestOracle oracle) {
        this.oracle = oracle;
    }

    abstract RecordList<Receipt> booked();

    abstract RecordList<Relay> parked();

    @Spawn
    void hire(Hire hire) {}

    private Receipt book(long request) {
        oracle.mayPanic(ResumeAction.SKIP_MESSAGE);
        Receipt receipt = new Receipt(request, oracle.nextCall());
        booked().add(receipt);
        oracle.mayPanic(ResumeAction.RETRY_MESSAGE);
        return receipt;
    }

    @Receive
    Receipt pay(Pay pay) {
        Receipt receipt = book(pay.request());
        if (pay.way() == Way.REFUSED) {
            throw new RefusedException(reason(receipt));
        }
        return receipt;
    }

    @Receive
    void order(Order order, Answer<Receipt> answer, World world) {
        world.send(order.by(), new Relay(answer, book(order.request()), order.way()));
    }

    @Receive
    void inquire(Inquire inquire, Answer<Receipt> answer, World world) {
        world.send(inquire.by(), new Relay(answer, new Receipt(inquire.request(), 0), inquire.way()));
    }

    @Receive
    void relay(Relay relay, World world) {
        oracle.mayPanic(ResumeAction.RETRY_MESSAGE);
        switch (relay.way()) {
            case ANSWERED -> world.answer(relay.answer(), relay.receipt());
            case REFUSED -> world.refuse(relay.answer(), reason(relay.receipt()));
            case ANSWERED_TWICE -> {
                world.answer(relay.answer(), relay.receipt());
                world.answer(relay.answer(), new Receipt(relay.receipt().request(), TOO_LATE));
            }
            case PARKED -> parked().add(relay);
        }
    }

    @Receive
    void unpark(Unpark unpark, World world) {
        for (int i = 0; i < parked().size(); i++) {
            world.answer(parked().get(i).answer(), parked().get(i).receipt());
        }
        oracle.mayPanic(ResumeAction.RETRY_MESSAGE);
        parked().clear();
    }

    @Receive
    void delegate(Delegate delegate, World world) {
        RequestOracle.Ask ask = oracle.ask(delegate.ask());
        world.ask(ask.request.to, ask.request.question).thenSend(id(), receipt -> {
            ask.answered(receipt);
            return new Done();
        }).orElseSend(id(), thrown -> {
            ask.failed(thrown);
            return new Done();
        });
    }

    @Receive
    void done(Done done) {}

    @Receive
    List<Receipt> audit(Audit audit) {
        return IntStream.range(0, booked().size()).mapToObj(booked()::get).toList();
    }

    private static String reason(Receipt receipt) {
        return receipt.request() + " " + receipt.call();
    }

    static Receipt receiptIn(RefusedException refusal) {
        String[] parts = refusal.getMessage().split(" ", -1);
        return new Receipt(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }
}
