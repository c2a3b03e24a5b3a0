package com.example.shop;

import java.util.List;

import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.*;

/** Stands in for a payment provider that knows each customer's card. Like a real one, it charges once for each key. */
@RestController
record MockProvider(JdbcClient jdbc) {

    void charge(String key, String customer, int cents) {
        try {
            jdbc.sql("insert into mock_charge values (?, ?, ?)").params(key, customer, cents).update();
        } catch (DuplicateKeyException _) {
            LoggerFactory.getLogger(MockProvider.class).info("{} is charged already", key);
        }
    }

    @GetMapping("/mock/charges/{customer}")
    List<Integer> charges(@PathVariable String customer) {
        return jdbc.sql("select cents from mock_charge where customer = ? order by cents")
                .param(customer).query(Integer.class).list();
    }
}
