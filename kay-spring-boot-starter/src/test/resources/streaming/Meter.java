package com.example;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.plain.Calls;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;

@ActorType
public class Meter {

    private final JdbcClient database;
    private World world;
    private Id<Meter> id;
    private Alarm copy;
    private long total, version, stored;

    Meter(JdbcClient database) { this.database = database; }

    @Spawn public void install() { copy.after(Duration.ofSeconds(1)); }

    public void add(long amount) {
        total += amount;
        version++;
    }

    @OnAlarm(value = "copy", every = "1s") void write() {
        if (version != stored) {    // compares versions, as even a failed write may have changed the table
            JdbcClient client = database;
            String name = id.toString();
            long value = total, seen = version;
            world.offload(() -> store(client, name, value))
                    .thenSend(id, _ -> Calls.message(Meter.class, meter -> meter.written(seen)));
        }
    }

    public void written(long version) { stored = version; }

    private static int store(JdbcClient client, String meter, long total) {
        int rows = client.sql("update meter set total = ? where id = ?").params(total, meter).update();
        return rows > 0 ? rows
                : client.sql("insert into meter (total, id) values (?, ?)")
                        .params(total, meter).update();
    }
}
