package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.kay.demo.Client.Answer;

/** The city that several machines share, as one of them sees it. */
record SharedCity(Client client) {

    /** Cars and buses. */
    static final int USERS = 2030;
    /** So small that one computer runs three machines with ease. */
    static final List<String> SETTINGS = List.of("--kay.workers=1", "--city.cars=2000", "--city.buses=30",
            "--city.ticks-per-second=5", "--city.time-lapse=20");

    /** From each of three machines to both others. */
    private static final int BORDERS = 6;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Of the districts, from west to east. */
    List<String> states() {
        return client.get("/api/districts").get("$[*].state");
    }

    /** Waits until this machine sees these states of the districts. */
    void awaitStates(String... states) {
        await().atMost(PATIENCE).until(() -> states().equals(List.of(states)));
    }

    /** The conservation law, which must hold. Waits until all machines have counted. */
    Answer law() {
        Answer law = await().atMost(PATIENCE)
                .until(() -> client.get("/api/conservation"), answer -> answer.status() == 200);
        assertThat(law.<Boolean>get("$.holds")).as(law.body()).isTrue();
        assertThat(law.number("$.onTheirWay")).as(law.body()).isNotNegative();
        return law;
    }

    /** The same once these machines are missing and no others. One that has stood still counts as missing for a while. */
    Answer lawWithout(String... machines) {
        return await().atMost(PATIENCE).until(this::law, law -> law.get("$.missing").equals(List.of(machines)));
    }

    /** Waits until all machines take part in a count that finds this number of users, on roads or on their way. */
    void awaitAll(long users) {
        await().atMost(PATIENCE)
                .until(this::law, law -> law.<List<?>>get("$.borders").size() == BORDERS
                        && law.number("$.usersAlive") + law.number("$.onTheirWay") == users
                        && law.number("$.elsewhere") == 0);
    }

    /** Waits until all who have left a machine by now have arrived at another one, and some more have left. */
    void awaitCrossings() {
        Map<String, Double> left = crossings(law(), "left");
        await().atMost(PATIENCE).until(() -> {
            Answer law = law();
            Map<String, Double> arrived = crossings(law, "arrived");
            return left.entrySet()
                    .stream()
                    .allMatch(border -> arrived.getOrDefault(border.getKey(), -1.0) >= border.getValue())
                    && sum(crossings(law, "left")) > sum(left);
        });
    }

    private static Map<String, Double> crossings(Answer law, String what) {
        return law.<List<Map<String, Object>>>get("$.borders")
                .stream()
                .collect(Collectors.toMap(border -> border.get("from") + " to " + border.get("to"),
                        border -> ((Number) border.get(what)).doubleValue()));
    }

    private static double sum(Map<String, Double> crossings) {
        return crossings.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
