package com.example.telemetry;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.*;
import reactor.core.scheduler.Schedulers;

import io.kay.*;
import io.kay.reactive.ReactiveActorSystem;

/** The table {@code device}, for questions that are easier in SQL. It is about a second behind the twins. */
@RestController
@Profile("connected")
class ReadModel {

    record Hot(String serial, double celsius, boolean alert) {}

    private final ReactiveActorSystem reactive;
    private final ActorSystem system;
    private final Actors<Change> changes;
    private final JdbcTemplate database;

    ReadModel(ReactiveActorSystem reactive, ActorSystem system, Actors<Change> changes, JdbcTemplate database) {
        this.reactive = reactive;
        this.system = system;
        this.changes = changes;
        this.database = database;
    }

    /** Asks for no more changes than the database takes. If a write fails, they are still there a second later. */
    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void write() {
        reactive.askEach(changes.all(), changes.question(Change::read))
                .buffer(1000)
                .publishOn(Schedulers.boundedElastic(), 1) // a worker must not wait for the database
                .doOnNext(this::write)
                .blockLast();
    }

    private void write(List<Change.Row> rows) {
        database.batchUpdate("""
                insert into device (serial, readings, celsius, alert) values (?, ?, ?, ?)
                on conflict (serial) do update
                set readings = excluded.readings, celsius = excluded.celsius, alert = excluded.alert""",
                rows.stream()
                        .map(row -> new Object[] {row.serial(), row.readings(), row.celsius(), row.alert()})
                        .toList());
        system.together(() -> rows.forEach(
                row -> changes.send(row.serial(), change -> change.written(row.updates()))));
    }

    @GetMapping("/sites/{name}/hottest")
    List<Hot> hottest(@PathVariable String name) {
        return JdbcClient.create(database)
                .sql("select serial, celsius, alert from device where site = ? order by celsius desc, serial limit 10")
                .param(name)
                .query(Hot.class)
                .list();
    }
}
