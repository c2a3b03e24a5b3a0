package io.kay.bookings.autoconfigure;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

import io.kay.ActorSystem;
import io.kay.bookings.Booker;
import io.kay.bookings.Booking.State;
import io.kay.bookings.BookingSettings;
import io.kay.bookings.Bookings;
import io.kay.bookings.Holdable;
import io.kay.engine.ActorSystemBuilder;
import io.kay.spring.boot.actuate.repair.ParameterCheck;
import io.kay.spring.boot.actuate.repair.WriteRoles;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.LateCustomizer;

/** Provides {@link Bookings}, and adds their actor type if the application has something to book. */
@AutoConfiguration(after = KayAutoConfiguration.class)
@EnableConfigurationProperties(KayBookingsProperties.class)
public final class KayBookingsAutoConfiguration {

    KayBookingsAutoConfiguration() {}

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    Bookings kayBookings(ActorSystem system) {
        return Bookings.of(system);
    }

    @Bean
    BookingCounts kayBookingCounts() {
        return new BookingCounts();
    }

    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE - 1)
    LateCustomizer kayBookingType(KayBookingsProperties properties, BookingCounts counts,
            Environment environment) {
        return builder -> {
            if (books(builder)) {
                ClusterCommits.require(environment);
                BookingSettings.defaults()
                        .withVoteTimeout(properties.voteTimeout())
                        .withKeep(properties.keep())
                        .withListener(counts::add)
                        .addTo(builder);
            }
        };
    }

    private static boolean books(ActorSystemBuilder builder) {
        return builder.actorTypes()
                .stream()
                .anyMatch(type -> Holdable.class.isAssignableFrom(type.type())
                        || Booker.class.isAssignableFrom(type.type()));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static final class Meters {

        @Bean
        MeterBinder kayBookingMeters(BookingCounts counts) {
            return registry -> {
                for (State state : EnumSet.complementOf(EnumSet.of(State.PENDING, State.HELD))) {
                    FunctionCounter.builder("kay.bookings.ended", counts, counted -> (double) counted.of(state))
                            .description("Bookings that have ended")
                            .tag("outcome", state.name().toLowerCase(Locale.ROOT))
                            .register(registry);
                }
                FunctionCounter.builder("kay.bookings.retries", counts, counted -> (double) counted.of(State.PENDING))
                        .description("Attempts to confirm or release that have failed, and are repeated")
                        .register(registry);
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    @EnableConfigurationProperties(WriteRoles.class)
    static final class WithEndpoint {

        @Bean
        @ConditionalOnAvailableEndpoint
        KayBookingsEndpoint kayBookingsEndpoint(ObjectProvider<Bookings> bookings, ApplicationEventPublisher audit) {
            return new KayBookingsEndpoint(bookings::getObject, audit);
        }

        @Bean
        @ConditionalOnAvailableEndpoint(KayBookingsEndpoint.class)
        static ParameterCheck kayBookingsParameterCheck() {
            return ParameterCheck.ofChanges("kaybookings", List.of("action", "request"));
        }
    }
}
