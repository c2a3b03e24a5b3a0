package com.example.shop;

import java.util.Map;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

import io.kay.Actors;

/** Takes deposits from Kafka, with a container factory that no property of Spring Boot reaches. */
@Configuration
@EnableKafka
class Deposits {

    private final Actors<Wallet> wallets;

    Deposits(Actors<Wallet> wallets) {
        this.wallets = wallets;
    }

    @Bean
    static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            @Value("${shop.broker}") String broker) {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(
                Map.of("bootstrap.servers", broker, "auto.offset.reset", "earliest"), StringDeserializer::new,
                StringDeserializer::new));
        return factory;
    }

    @KafkaListener(topics = "deposits", groupId = "shop")
    void deposit(ConsumerRecord<String, String> record) {
        wallets.of(record.key()).deposit(record.partition() + "-" + record.offset(), Integer.parseInt(record.value()));
    }
}
