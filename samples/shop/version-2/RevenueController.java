package com.example.shop;

import org.springframework.web.bind.annotation.*;

import io.kay.*;

/** During the update, both routes answer 503 for a product whose domain still runs on the first version. */
@RestController
record RevenueController(Actors<Product> products) {

    @PostMapping("/products/{sku}/tips")
    void tip(@PathVariable String sku, @RequestParam int cents) {
        if (cents < 1) {
            throw new RefusedException("cents must be 1 or more, and is " + cents);
        }
        products.send(sku, product -> product.tip(cents));
    }

    @GetMapping("/products/{sku}/revenue")
    long revenue(@PathVariable String sku) {
        return products.of(sku).revenue();
    }
}
