package com.example.shop;

import java.util.concurrent.CompletableFuture;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.server.ResponseStatusException;

import io.kay.*;
import io.kay.scroll.*;

@RestController
@RequestMapping("/customers")
record CustomerController(ActorSystem system, Customers directory, Orders orders) {

    record Address(String email) {}

    @PostMapping
    CompletableFuture<Id<Customer>> register(@RequestBody Customer.Register register) {
        return system.trySpawn(register);
    }

    @PutMapping("/{customer}/email")
    CompletableFuture<Address> change(@PathVariable KeyAddress<Customer> customer, @RequestBody Address address) {
        return system.ask(customer, new Customer.Move(address.email())).thenApply(Address::new);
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
