package com.example.shop;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.server.ResponseStatusException;

import io.kay.*;
import io.kay.scroll.*;

@RestController
@RequestMapping("/customers")
record CustomerController(Actors<Customer> customers, Customers directory, Orders orders) {

    record Address(String email) {}

    @PostMapping
    void register(@RequestBody Customer.Profile profile) {
        customers.of(profile.name()).register(profile.email());
    }

    @PutMapping("/{customer}/email")
    Address change(@PathVariable String customer, @RequestBody Address address) {
        return new Address(customers.of(customer).move(address.email()));
    }

    @GetMapping
    Customer.Profile find(@RequestParam String email) {
        return directory.findByEmail(email).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    @GetMapping("/{customer}/orders")
    WindowModel<Order.Summary> list(@PathVariable String customer, @RequestParam(required = false) String after) {
        return WindowModel.of(orders.findTop10ByCustomerOrderByPlacedDesc(customer, PositionTokens.parse(after)));
    }
}
