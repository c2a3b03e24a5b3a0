package org.example.managers;

import java.lang.reflect.Proxy;

import jakarta.jms.ConnectionFactory;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.mock.MockProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

/** Spring's real managers on connections that lead nowhere. */
final class Brokers {

    private Brokers() {}

    static ProducerFactory<String, String> producers() {
        return new MockProducerFactory<>((_, _) -> {
            var producer = new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
            producer.initTransactions();
            return producer;
        }, "shop-");
    }

    static KafkaTransactionManager<String, String> kafka() { return new KafkaTransactionManager<>(producers()); }

    static JmsTransactionManager jms() { return new JmsTransactionManager(idle(ConnectionFactory.class)); }

    /** An object that does nothing, and whose methods return more such objects. */
    static <T> T idle(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "equals" -> proxy == arguments[0];
                    case "getTransacted" -> true;
                    default -> method.getReturnType().isInterface() ? idle(method.getReturnType()) : null;
                }));
    }
}
