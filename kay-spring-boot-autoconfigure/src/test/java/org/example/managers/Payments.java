package org.example.managers;

import java.util.List;
import java.util.function.Supplier;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import io.kay.Actors;

/** A service that names no manager. */
class Payments {

    private final Actors<Purse> purses;
    private final ApplicationEventPublisher events;

    Payments(Actors<Purse> purses, ApplicationEventPublisher events) {
        this.purses = purses;
        this.events = events;
    }

    @Transactional
    public void pay(String from, String to, long cents) {
        purses.of(to).book(cents);
        purses.of(from).book(-cents);
    }

    @Transactional
    public void payAndTell(String from, String to, long cents) {
        within(() -> pay(from, to, cents));
        events.publishEvent(from);
    }

    private static void within(Runnable work) { work.run(); }

    @Transactional(readOnly = true)
    public long total(List<String> names) {
        return names.stream().map(purses::of).mapToLong(Purse::cents).sum();
    }

    @Transactional
    public long totalWithoutReadOnly(List<String> names) { return total(names); }

    @Transactional(readOnly = true)
    public long totalAround(String one, Runnable between, String other) {
        long first = purses.of(one).cents();
        between.run();
        return first + purses.of(other).cents();
    }

    @Transactional
    public long fee(long cents) { return cents / 100; }

    /** Its code does not show whether it uses actors. */
    @Transactional
    public <T> T any(Supplier<T> work) { return work.get(); }

    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public void outside(Runnable work) { work.run(); }
}
