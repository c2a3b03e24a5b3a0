package io.kay.chaos;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/**
 * Pays random amounts to random others by random routes, and never overdraws. No handler would do the same twice. All
 * that it tells is the digest of its history, so the {@link Oracle} notices if anything before that is undone.
 */
@ActorType
@SuppressWarnings("kay")
abstract class Wallet implements Actor<Wallet> {

    static final int OPENING_CENTS = 100;
    private static final int LONGEST_DELAY_MILLIS = 40;

    /** What no crash sets back. */
    record Outside(int wallets, RandomGenerator random, Consumer<Fact> facts) {}

    record Open(@Key long number) implements KeyedSpawning<Wallet> {}

    /** An overdraft is noted in the history. */
    record Pay(long order) implements Message<Wallet> {}

    /** An overdraft is refused, which changes nothing. */
    record Transfer(long order) implements Question<Wallet, Long> {}

    /** The payee answers. */
    record Remit(long order) implements Question<Wallet, Long> {}

    /** As {@link Remit}, and may be repeated. */
    record Request(@RequestId long order) implements Question<Wallet, Long> {}

    /** Pays, and may then panic. */
    record Risk(long order) implements Question<Wallet, Long> {}

    record Credit(long order, Entry.Route route, int cents, Answer<Long> answer) implements Message<Wallet> {}

    record Stamp(long order) implements Message<Wallet> {}

    record Show() implements Question<Wallet, Long> {}

    record Look() implements Question<Wallet, Long> {}

    record Audit() implements Question<Wallet, Statement> {}

    record Statement(long number, long balance, long digest, List<Long> history) {}

    private final Outside outside;

    Wallet(Outside outside) {
        this.outside = outside;
    }

    static ActorSystemBuilder builder(Outside outside) {
        return new ActorSystemBuilder()
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(ActorTypeDefinitions.of(Wallet.class), new Dependencies() {
                    @Override
                    public <T> T get(int index, Class<T> type) {
                        return type.cast(outside);
                    }
                });
    }

    static KeyAddress<Wallet> at(long number) {
        return new KeyAddress<>(Wallet.class, number);
    }

    static List<Statement> statements(ActorSystem system) {
        return system.collect(system.all(Wallet.class), new Audit(), Collectors.toList()).join();
    }

    @Key
    protected abstract long number();

    protected abstract long balance();

    protected abstract void balance(long value);

    protected abstract long digest();

    protected abstract void digest(long value);

    protected abstract LongList history();

    /** Debits whose credits the alarm sends. */
    protected abstract LongList owed();

    protected abstract Alarm payday();

    @Spawn
    void open(Open open) {
        balance(OPENING_CENTS);
        digest(open.number());
    }

    @Receive
    void pay(Pay pay, World world) {
        if (!pays(pay.order(), Answer.none(), world)) {
            note(pay.order(), Entry.Kind.DECLINED, Entry.Route.MESSAGE, 0, world);
        }
    }

    @Receive
    long transfer(Transfer transfer, World world) {
        payOrRefuse(transfer.order(), Answer.none(), world);
        return digest();
    }

    @Receive
    void remit(Remit remit, Answer<Long> answer, World world) {
        payOrRefuse(remit.order(), answer, world);
    }

    @Receive
    void request(Request request, Answer<Long> answer, World world) {
        payOrRefuse(request.order(), answer, world);
    }

    @Receive
    long risk(Risk risk, World world) {
        payOrRefuse(risk.order(), Answer.none(), world);
        if (outside.random().nextInt(3) > 0) {
            IllegalStateException planned = new IllegalStateException("planned");
            planned.setStackTrace(new StackTraceElement[0]); // else who calls a test would decide the size of commits
            throw planned;
        }
        return digest();
    }

    @Receive
    void credit(Credit credit, World world) {
        note(credit.order(), Entry.Kind.CREDIT, credit.route(), credit.cents(), world);
        world.answer(credit.answer(), digest());
    }

    @Receive
    void stamp(Stamp stamp, World world) {
        note(stamp.order(), Entry.Kind.STAMP, Entry.Route.MESSAGE, 0, world);
    }

    @Receive
    long show(Show show, World world) {
        world.send(world.all(Screen.class), new Screen.Shown(digest()));
        return digest();
    }

    @Receive
    long look(Look look) {
        return digest();
    }

    @Receive
    Statement audit(Audit audit) {
        return new Statement(number(), balance(), digest(), Arrays.stream(history().toArray()).boxed().toList());
    }

    @OnAlarm("payday")
    void settle(World world) {
        for (long bits : owed().toArray()) {
            Entry debit = Entry.of(bits);
            world.send(anyone(), new Credit(debit.order(), debit.route(), debit.cents(), Answer.none()));
        }
        owed().clear();
    }

    private KeyAddress<Wallet> anyone() {
        return at(outside.random().nextInt(outside.wallets()));
    }

    private void payOrRefuse(long order, Answer<Long> answer, World world) {
        if (!pays(order, answer, world)) {
            throw new RefusedException("overdraft");
        }
    }

    private boolean pays(long order, Answer<Long> answer, World world) {
        int cents = 1 + Math.floorMod(world.now().toEpochMilli() + outside.random().nextInt(), OPENING_CENTS);
        if (cents > balance()) {
            return false;
        }
        Entry.Route drawn = Entry.Route.values()[outside.random().nextInt(Entry.Route.values().length)];
        boolean direct = outside.random().nextInt(3) == 0 || (drawn == Entry.Route.ALARM && !answer.isNone());
        dispatch(note(order, Entry.Kind.DEBIT, direct ? Entry.Route.MESSAGE : drawn, cents, world), answer, world);
        return true;
    }

    private void dispatch(Entry debit, Answer<Long> answer, World world) {
        Credit credit = new Credit(debit.order(), debit.route(), debit.cents(), answer);
        KeyAddress<Wallet> payee = anyone();
        Duration delay = Duration.ofMillis(outside.random().nextInt(LONGEST_DELAY_MILLIS));
        switch (debit.route()) {
            case MESSAGE -> world.send(payee, credit);
            case TIMER -> world.sendAfter(delay, payee, credit);
            case NAMED_TIMER -> world.timer("credit " + debit.order()).sendAfter(delay, payee, credit);
            case ALARM -> {
                owed().add(debit.bits());
                if (!payday().isSet()) {
                    payday().after(delay);
                }
            }
            case REPLY -> world.ask(payee, new Look()).thenSend(payee, _ -> credit).orElseSend(payee, credit);
            case OFFLOAD -> {
                Consumer<Fact> facts = outside.facts();
                Fact fact = Fact.seen(Output.OFFLOAD, digest());
                world.offload(() -> facts.accept(fact)).thenSend(payee, _ -> credit).orElseSend(payee, credit);
            }
        }
    }

    private Entry note(long order, Entry.Kind kind, Entry.Route route, int cents, World world) {
        Entry entry = new Entry(order, kind, route, cents, (int) world.nanoTime() ^ outside.random().nextInt());
        history().add(entry.bits());
        balance(balance() + entry.change());
        digest(entry.digest(digest()));
        return entry;
    }
}
