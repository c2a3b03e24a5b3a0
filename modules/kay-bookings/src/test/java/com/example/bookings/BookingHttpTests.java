package com.example.bookings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.bookings.Bookings;
import io.kay.bookings.Hold;
import io.kay.fixtures.Slow;

/** What clients and operators see. */
@SpringBootTest(
        properties = {"management.endpoints.web.exposure.include=kay,kaybookings",
                "management.endpoint.kaybookings.access=unrestricted", "management.endpoint.kay.show-values=always",
                "kay.ask.timeout=1m"})
@DirtiesContext
@Slow
class BookingHttpTests {

    private final MockMvcTester http;

    @Autowired ActorSystem system;
    @Autowired Bookings bookings;
    @Autowired MeterRegistry meters;

    BookingHttpTests(@Autowired WebApplicationContext context) {
        http = MockMvcTester.from(context);
    }

    private MvcTestResult post(String uri) {
        return http.post().uri(uri).exchange();
    }

    @Test
    void eachOutcomeHasItsStatus() {
        system.findOrSpawn(new Section.Open("A")).join();

        assertThat(post("/orders/one?seats=1,2")).hasStatus(200).bodyJson().isLenientlyEqualTo("""
                {"request": "one", "state": "CONFIRMED"}""");
        assertThat(post("/orders/two?seats=3,2")).hasStatus(409).bodyJson().isLenientlyEqualTo("""
                {"type": "/problems/declined", "detail": "Section A: Seat 2 is taken", "mayTakeEffect": false,
                 "by": "Section A", "item": 2, "why": "Seat 2 is taken", "kind": "REFUSED"}""");
        assertThat(post("/orders/one?seats=4")).hasStatus(422);
        assertThat(post("/orders/two/payment")).hasStatus(409).bodyJson().isLenientlyEqualTo("""
                {"type": "/problems/not-held", "state": "DECLINED"}""");
        assertThat(post("/orders/three/payment")).hasStatus(404);
        assertThat(post("/orders/three?seats=")).hasStatus(400).bodyText().contains("0 holds");
        await().until(() -> meters.get("kay.bookings.ended").tag("outcome", "declined").functionCounter().count() == 1);
    }

    @Test
    void anOperatorFindsAStuckBookingWithItsException() {
        Id<Wallet> wallet = system.spawn(new Wallet.Open(0));
        system.send(wallet, new Wallet.Break("confirm"));
        var booked = bookings.allOrNone("stuck", List.of(Hold.of(wallet)));
        await().until(() -> meters.get("kay.bookings.retries").functionCounter().count() > 0);

        assertThat(http.get().uri("/actuator/kay/types/KayBooking/find").param("where", "state = PENDING"))
                .hasStatus(200)
                .bodyText()
                .contains("stuck", "fails to confirm", Wallet.SECRET);
        assertThat(bookings.find("stuck").join().orElseThrow().toString()).doesNotContain(Wallet.SECRET);
        assertThat(http.get().uri("/actuator/kay/types/Wallet/find").param("where", "kayOpenHolds > 0")).hasStatus(200)
                .bodyText()
                .contains(wallet.toString());
        assertThat(giveUp("unknown")).hasStatus(404);
        assertThat(giveUp("stuck")).hasStatus(200).bodyText().contains("INCOMPLETE", "was given up");
        assertThatThrownBy(booked::join).hasMessageContaining("was given up");
    }

    private MvcTestResult giveUp(String request) {
        return http.post()
                .uri("/actuator/kaybookings")
                .contentType("application/json")
                .content("{\"action\":\"give-up\", \"request\":\"" + request + "\"}")
                .exchange();
    }
}
