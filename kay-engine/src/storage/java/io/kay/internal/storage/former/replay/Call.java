package io.kay.internal.storage.former.replay;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.turn.TurnState;
import io.kay.message.Moment;

/**
 * A handler call, in terms that a replay shares with the run.
 *
 * @param type number of the actor type
 * @param instance the hash of its key, as an instance that a handler spawned gets another id; without a key, its id
 * @param subject what the handler handled or asked for
 */
record Call(int type, long instance, String subject, Moment cause) {

    /** The running call of a partition. */
    static Call of(TurnState turn, long id, String subject) {
        return new Call(turn.type().number(), instance(turn.store(), id), subject, turn.cause().moment());
    }

    static long instance(InstanceStore store, long id) {
        KeyedRows keys = store.keys();
        int row = keys == null ? InstanceStore.NONE : store.find(id);
        return keys == null || row == InstanceStore.NONE ? id : keys.keyHash(row);
    }

    /** Stands for all calls that differ from this one by their cause only. */
    Call anyCause() {
        return new Call(type, instance, subject, new Moment(0, 0));
    }

    /** Stands for all calls that differ from this one by their instance only. */
    Call anyInstance() {
        return new Call(type, 0, subject, cause);
    }
}
