package com.example.listeners;

import java.util.UUID;

import io.kay.fixtures.Slow;

@Slow
class H2PositionTests extends PositionContract {

    @Override
    void connect() {
        pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=60000");
    }

    @Override
    boolean someoneWaitsForALock() {
        // H2 names no blocker for an insert that waits.
        return !jdbc.queryForList("select 1 from information_schema.sessions where blocker_id is not null "
                + "or executing_statement like 'insert into kay_position%'").isEmpty();
    }
}
