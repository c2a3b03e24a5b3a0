package com.example.shop;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.*;

import io.kay.*;
import io.kay.web.*;

@RestController
record ShopController(ActorSystem system, Bookkeeping books) {

    @PostMapping("/products")
    CompletableFuture<Id<Product>> offer(@RequestBody Product.Offer offer) {
        return system.trySpawn(offer);
    }

    @GetMapping("/products/{product}")
    CompletableFuture<Product.Stock> stock(@PathVariable KeyAddress<Product> product) {
        return system.ask(product, new Product.Read());
    }

    @PostMapping("/wallets/{customer}/deposits")
    CompletableFuture<Long> deposit(@PathVariable String customer, @RequestBody Wallet.Deposit deposit) {
        return system.ask(new Wallet.Open(customer), deposit);
    }

    @PostMapping("/wallets/{customer}/top-ups")
    @ResponseStatus(HttpStatus.ACCEPTED)
    CompletableFuture<Wallet.Charge> topUp(@PathVariable String customer, @RequestBody Wallet.TopUp topUp) {
        return system.ask(new Wallet.Open(customer), topUp);
    }

    @GetMapping("/wallets/{wallet}")
    CompletableFuture<Long> balance(@PathVariable KeyAddress<Wallet> wallet) {
        return system.ask(wallet, new Wallet.Read());
    }

    @PostMapping("/carts/{customer}/items")
    CompletableFuture<Cart.Content> add(@PathVariable String customer, @IdempotencyKey String request,
            @ByKey("sku") Id<Product> product, @RequestParam int count) {
        return system.ask(new Cart.Open(customer), new Cart.Add(request, product, count));
    }

    @GetMapping("/carts/{cart}")
    CompletableFuture<Cart.Content> content(@PathVariable KeyAddress<Cart> cart) {
        return system.ask(cart, new Cart.Read());
    }

    @PostMapping("/carts/{cart}/checkout")
    CompletableFuture<Wallet.Receipt> checkout(@PathVariable KeyAddress<Cart> cart, @IdempotencyKey String request) {
        return system.ask(cart, new Cart.Checkout(request));
    }

    @GetMapping("/revenue")
    List<Bookkeeping.Sales> revenue() {
        return books.sales();
    }
}
