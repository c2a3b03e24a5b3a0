package com.example.shop;

import java.time.Duration;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

import io.kay.ActorSystem;

@SpringBootApplication
public class ShopApplication {

    public static void main(String[] args) {
        SpringApplication.run(ShopApplication.class, args);
    }

    /** Runs at every start. The name makes it one timer, which keeps its rhythm. */
    @Bean
    ApplicationRunner restock(ActorSystem system, @Value("${shop.restock}") Duration period) {
        return _ -> system.timer("restock").sendEvery(period, system.all(Product.class), new Product.Restock(100));
    }
}
