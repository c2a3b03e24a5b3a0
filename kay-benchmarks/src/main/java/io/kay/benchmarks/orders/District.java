package io.kay.benchmarks.orders;

import java.lang.SuppressWarnings;
import java.util.ArrayList;
import java.util.List;

import io.kay.Answer;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.benchmarks.orders.Audit.Sum;
import io.kay.benchmarks.orders.Audit.Term;
import io.kay.benchmarks.orders.Company.Wanted;
import io.kay.placement.ShardKey;

/** Numbers the orders. It is the only step of an order that can refuse, so the later ones are plain messages. */
@ActorType
@SuppressWarnings("NullAway.Init") // kay sets the fields
public class District {

    public record Code(@ShardKey int warehouse, int number) {}

    public record Place(int customer, List<Wanted> lines) implements Question<District, Long> {}

    public record Pay(Payment.Entry entry, Answer<Customer.Account> answer) implements Message<District> {}

    /** The answer says whether an order was open. */
    public record Deliver(int carrier) implements Question<District, Boolean> {}

    private final Catalog catalog;
    private World world;
    @Key private Code code;
    private String name = "";
    /** It includes the tax of the warehouse. */
    private int tax;
    private long paid;
    private int nextOrder;
    private int oldestOpen;

    District(Catalog catalog) {
        this.catalog = catalog;
    }

    @Spawn
    public void open(String name, int tax, int orders, int delivered) {
        this.name = name;
        this.tax = tax;
        paid = orders * Population.FIRST_PAYMENT;
        nextOrder = orders + 1;
        oldestOpen = delivered + 1;
    }

    @Receive
    void place(Place place, Answer<Long> answer) {
        List<Order.Line> lines = new ArrayList<>();
        for (Wanted wanted : place.lines) {
            lines.add(new Order.Line(wanted.warehouse(), wanted.item(), wanted.quantity(),
                    wanted.quantity() * catalog.price(wanted.item()), ""));
        }
        world.send(new Order.Open(order(nextOrder++), place.customer, lines, 0), new Order.Fill(tax, answer));
    }

    @Receive
    void pay(Pay pay) {
        paid += pay.entry.cents();
        world.send(new KeyAddress<>(Customer.class, pay.entry.customer()),
                new Customer.Pay(pay.entry.via(name), pay.answer));
    }

    @Receive
    void deliver(Deliver deliver, Answer<Boolean> answer) {
        if (oldestOpen == nextOrder) {
            world.answer(answer, false);
        } else {
            world.send(new KeyAddress<>(Order.class, order(oldestOpen++)), new Order.Deliver(deliver.carrier, answer));
        }
    }

    private Order.Code order(int number) {
        return new Order.Code(code.warehouse, code.number, number);
    }

    public int nextOrder() {
        return nextOrder;
    }

    public List<Term> audit() {
        return List.of(new Term(Sum.DISTRICT_PAID, code.warehouse, code.number, paid),
                new Term(Sum.NEXT_ORDER, code.warehouse, code.number, nextOrder));
    }
}
