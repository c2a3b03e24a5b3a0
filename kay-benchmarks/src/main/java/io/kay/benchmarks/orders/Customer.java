package io.kay.benchmarks.orders;

import java.lang.SuppressWarnings;
import java.util.List;

import io.kay.Answer;
import io.kay.Id;
import io.kay.Message;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.benchmarks.orders.Audit.Sum;
import io.kay.benchmarks.orders.Audit.Term;
import io.kay.index.Index;
import io.kay.placement.ShardKey;

/** The last step of payments and deliveries, so it answers their clients. */
@ActorType
@SuppressWarnings({"NullAway.Init", "UnusedVariable"}) // kay sets the fields, and no transaction reads some of them
public class Customer {

    public record Code(@ShardKey int warehouse, int district, int number) {}

    public record Pay(Payment.Entry entry, Answer<Account> answer) implements Message<Customer> {}

    public record Charge(long cents, Answer<Boolean> answer) implements Message<Customer> {}

    public record Account(String first, String address, long balance, int lastOrder) {}

    private static final int MOST_DATA = 500;

    private World world;
    @Key private Code code;
    /** An index has one field, so this has the warehouse, the district and the last name. */
    @Index private String listed = "";
    private String first = "";
    private String address = "";
    private boolean badCredit;
    private int discount;
    private long balance;
    private long paid;
    private int payments;
    private int deliveries;
    private int lastOrder;
    private String data = "";

    static String listing(int warehouse, int district, String name) {
        return warehouse + "/" + district + "/" + name;
    }

    @Spawn
    public void open(String name, String first, String address, boolean badCredit, int discount, String data) {
        listed = listing(code.warehouse, code.district, name);
        this.first = first;
        this.address = address;
        this.badCredit = badCredit;
        this.discount = discount;
        this.data = data;
        lastOrder = code.number;
        book(new Payment.Entry(new District.Code(code.warehouse, code.district), code, Population.FIRST_PAYMENT,
                first));
    }

    public void order(Id<Order> order, int number) {
        lastOrder = Math.max(lastOrder, number);
        world.send(Order.class, order, one -> one.discount(discount));
    }

    @Receive
    void pay(Pay pay) {
        book(pay.entry);
        if (badCredit) {
            String longer =
                    pay.entry.at().warehouse() + " " + pay.entry.at().number() + " " + pay.entry.cents() + " " + data;
            data = longer.substring(0, Math.min(MOST_DATA, longer.length()));
        }
        world.answer(pay.answer, show());
    }

    private void book(Payment.Entry entry) {
        balance -= entry.cents();
        paid += entry.cents();
        payments++;
        world.create(Payment.class, payment -> payment.keep(entry));
    }

    @Receive
    void charge(Charge charge) {
        balance += charge.cents;
        deliveries++;
        world.answer(charge.answer, true);
    }

    public Account show() {
        return new Account(first, address, balance, lastOrder);
    }

    public List<Term> audit() {
        return List.of(new Term(Sum.BALANCES, code.warehouse, code.district, code.number * balance),
                new Term(Sum.CUSTOMERS_PAID, code.warehouse, code.district, code.number * paid),
                new Term(Sum.DELIVERIES, code.warehouse, code.district, deliveries));
    }
}
