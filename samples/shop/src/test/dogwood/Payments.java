package com.example.shop;

import org.springframework.stereotype.Component;

import io.kay.events.*;

@Component
record Payments(MockProvider provider) {

    /** A failure or a crash repeats the call, with the same id. So the provider charges once. */
    @KayTask(name = "charge", attempts = 20)
    Wallet.Charged charge(Wallet.Charge task, EventId id) {
        provider.charge(id.toString(), task.customer(), task.cents());
        return new Wallet.Charged(task.cents());
    }
}
