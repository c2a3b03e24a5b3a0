package com.example.shop;

import java.util.List;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.*;

import io.kay.*;
import io.kay.web.*;

@RestController
record ShopController(Actors<Product> products, Actors<Wallet> wallets, Actors<Cart> carts, Bookkeeping books) {

    record Offer(String sku, int cents, int stock) {}
    record Amount(int cents) {}

    @PostMapping("/products")
    void offer(@RequestBody Offer offer) {
        products.of(offer.sku()).offer(offer.cents(), offer.stock());
    }

    @GetMapping("/products/{sku}")
    Product.Stock stock(@PathVariable String sku) {
        return products.of(sku).read();
    }

    @PostMapping("/wallets/{customer}/deposits")
    long deposit(@PathVariable String customer, @IdempotencyKey String request, @RequestBody Amount amount) {
        return wallets.of(customer).deposit(request, amount.cents());
    }

    @PostMapping("/wallets/{customer}/top-ups")
    @ResponseStatus(HttpStatus.ACCEPTED)
    Wallet.Charge topUp(@PathVariable String customer, @IdempotencyKey String request, @RequestBody Amount amount) {
        return wallets.of(customer).topUp(request, amount.cents());
    }

    @GetMapping("/wallets/{customer}")
    long balance(@PathVariable String customer) {
        return wallets.existing(customer).read();
    }

    @PostMapping("/carts/{customer}/items")
    Cart.Content add(@PathVariable String customer, @IdempotencyKey String request,
            @ByKey("sku") Id<Product> product, @RequestParam int count) {
        return carts.of(customer).add(request, product, count);
    }

    @GetMapping("/carts/{customer}")
    Cart.Content content(@PathVariable String customer) {
        return carts.existing(customer).read();
    }

    @PostMapping("/carts/{customer}/checkout")
    Wallet.Receipt checkout(@PathVariable String customer, @IdempotencyKey String request) {
        return carts.of(customer).checkout(request);
    }

    @GetMapping("/revenue")
    List<Bookkeeping.Sales> revenue() {
        return books.sales();
    }
}
