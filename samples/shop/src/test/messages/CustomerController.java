package com.example.shop;

import java.util.concurrent.CompletableFuture;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.server.ResponseStatusException;

import io.kay.*;
import io.kay.plain.Calls;
import io.kay.scroll.*;
import io.kay.unique.Claims;

@RestController
@RequestMapping("/customers")
record CustomerController(Actors<Customer> customers, Claims claims, Orders orders) {

    record Address(String email) {}

    @PostMapping
    CompletableFuture<Id<Customer>> register(@RequestBody Customer.Profile profile) {
        return claims.trySpawn(Calls.birth(Customer.class, profile.name(), born -> born.register(profile.email())));
    }

    @PutMapping("/{customer}/email")
    CompletableFuture<Address> change(@PathVariable KeyAddress<Customer> customer, @RequestBody Address address) {
        return claims.claim(Customer.EMAIL, customer, address.email()).thenApply(Address::new);
    }

    @GetMapping
    CompletableFuture<Customer.Profile> find(@RequestParam String email) {
        return claims.find(Customer.EMAIL, email)
                .thenApply(owner -> owner.orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .thenCompose(owner -> customers.ask(owner, Customer::read));
    }

    @GetMapping("/{customer}/orders")
    WindowModel<Order.Summary> list(@PathVariable String customer, @RequestParam(required = false) String after) {
        return WindowModel.of(orders.findTop10ByCustomerOrderByPlacedDesc(customer, PositionTokens.parse(after)));
    }
}
