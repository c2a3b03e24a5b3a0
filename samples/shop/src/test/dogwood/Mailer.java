package com.example.shop;

import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

import io.kay.events.*;

/** Logs instead of mailing. */
@Component
class Mailer {

    /** After a crash an event may come again, with the same id. A mail service takes that as its idempotency key. */
    @KayListener("mail")
    void mailReceipt(Wallet.Paid paid, EventId id) {
        LoggerFactory.getLogger(Mailer.class).info("Mail {} to {}: you have paid {} cents",
                id, paid.customer().replaceAll("\\R", " "), paid.cents());
    }
}
