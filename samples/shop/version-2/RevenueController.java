package com.example.shop;

import java.util.concurrent.CompletableFuture;

import org.springframework.web.bind.annotation.*;

import io.kay.*;

/** During the update, both routes answer 503 for a product whose domain still runs on the first version. */
@RestController
record RevenueController(ActorSystem system) {

    @PostMapping("/products/{product}/tips")
    void tip(@PathVariable KeyAddress<Product> product, @RequestParam int cents) {
        if (cents < 1) {
            throw new RefusedException("cents must be 1 or more, and is " + cents);
        }
        system.send(product, new Product.Tip(cents));
    }

    @GetMapping("/products/{product}/revenue")
    CompletableFuture<Long> revenue(@PathVariable KeyAddress<Product> product) {
        return system.ask(product, new Product.Revenue());
    }
}
