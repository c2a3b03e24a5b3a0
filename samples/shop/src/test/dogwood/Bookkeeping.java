package com.example.shop;

import java.util.List;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

import io.kay.events.KayListener;

@Repository
class Bookkeeping {

    record Sales(String sku, long pieces, long cents) {}

    private final JdbcClient jdbc;

    Bookkeeping(JdbcClient jdbc) { this.jdbc = jdbc; }

    /** kay notes in the same transaction how far it has come, so each payment is booked exactly once. */
    @KayListener("revenue")
    @Transactional
    void book(Wallet.Paid paid) {
        for (Cart.Line line : paid.lines()) {
            jdbc.sql("insert into revenue (customer, sku, pieces, cents) values (?, ?, ?, ?)")
                    .params(paid.customer(), line.sku(), line.count(), (long) line.count() * line.cents()).update();
        }
    }

    List<Sales> sales() {
        return jdbc.sql("select sku, sum(pieces) as pieces, sum(cents) as cents from revenue group by sku order by sku")
                .query(Sales.class).list();
    }
}
