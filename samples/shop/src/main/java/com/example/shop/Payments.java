package com.example.shop;

import org.springframework.stereotype.Component;

import io.kay.Message;
import io.kay.events.*;
import io.kay.plain.Calls;

@Component
record Payments(MockProvider provider) {

    /** A failure or a crash repeats the call, with the same id. So the provider charges once. */
    @KayTask(name = "charge", attempts = 20)
    Message<Wallet> charge(Wallet.Charge task, EventId id) {
        provider.charge(id.toString(), task.customer(), task.cents());
        return Calls.message(Wallet.class, wallet -> wallet.charged(task.cents()));
    }
}
