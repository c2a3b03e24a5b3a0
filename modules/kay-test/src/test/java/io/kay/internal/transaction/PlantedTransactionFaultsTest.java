package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

/** Shows that {@link TransactionRun} would notice if a rule of transactions were missing from the product. */
@Slow
class PlantedTransactionFaultsTest {

    private static final int SEEDS = Integer.getInteger("test.planted.seeds", 1000);

    /** The search for each begins at the seed that found it last, and goes on if a change of the engine has shifted the runs. */
    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        NO_GIVING_WAY(0, without("Locks#grant", "tell")),
        QUEUE_BY_ARRIVAL(0, instead("Lock$Waiter", "comparingLong", "unordered")),
        READS_HOLD_NOTHING(1, instead("IncomingCalls$Incoming#take", "take", "onlyWriters")),
        MESSAGE_PASSES_PREPARED(164, instead("internal.turn.run.MessageLoop", "mustWait", "unlessPrepared"),
                instead("RunningRoot#returned", "ofRow", "noLock")),
        VOTE_BEFORE_COMMIT(5, instead("Participant#vote", "sendAfterCommit", "atOnce")),
        READ_VOTE_BEFORE_COMMIT(15, instead("Participant#voteAsReader", "sendAfterCommit", "atOnce")),
        PREPARED_NOT_STORED(5, without("Participant#prepare", "store")),
        PREPARED_TIMES_OUT(10, instead("Participant#sweep", "voteAgain", "timeOut")),
        NO_SECOND_VOTE(7, without("Participant#sweep", "voteAgain")),
        DECISION_BEFORE_COMMIT(13, instead("Coordinator#tellDecision", "sendAfterCommit", "atOnce")),
        CUT_SPLITS_INSTALLS(6, without("internal.transaction.run.PartitionTransactions", "storeUnread")),
        ROOT_MESSAGE_NOT_KEPT(5, without("internal.storage.image.ImageReader", "restoreMessages")),
        FORGOTTEN_HOLD_TAKEN_ANEW(82, instead("Participant#called", "contains", "never"),
                instead("Participant#join", "joinedBy", "once")),
        REFUSAL_WITHOUT_VOTES(5, instead("Roots$Queued#awaitsVotes", "askForVotes", "onlyOnSuccess")),
        CAUGHT_REFUSAL_KEEPS_STEPS(0, instead("IncomingCalls$Incoming#finish", "undoneFrom", "unchanged")),
        SECOND_CALL_SEES_ROW(0, instead("IncomingCalls$Incoming", "lastChange", "noChange")),
        CALLEE_SENDS_AT_ONCE(0, instead("IncomingCalls$Incoming#run", "run", "sending")),
        CANCEL_NOT_PASSED_ON(52, without("IncomingCalls$Incoming#cancel", "releaseOthers")),
        ORPHAN_NEVER_ASKS(89, without("Participant#sweep", "inquire")),
        NEAR_HOLD_TIMES_OUT(54, instead("Participant#sweep", "inquire", "timeOut")),
        CONTENT_NOT_COMPARED(0, without("Frame#call", "isSame")),
        SEED_NOT_KEPT(0, instead("RunningRoot#uuid", "uuid", "fresh")),
        CATCH_ENDS_WAIT(0, instead("RunningRoot#returned", "isSuspended", "never")),
        CYCLE_ALLOWED(0, instead("IncomingCalls$Incoming#begin", "open", "notCalling")),
        OLD_VALUE_NOT_FREED(0, without("UniqueValues#update", "free")),
        KEPT_RUN_OUTLIVES_CHANGE(44, instead("Roots$Queued#validRun", "isOvertaken", "never")),
        KEPT_RUN_LOSES_EFFECTS(0, without("KeptRuns#replays", "putBack")),
        KEPT_CALLEE_CLAIMS_NOTHING(0, without("Callees#claim", "claim")),
        DECISION_NOT_STORED(250, without("Coordinator#restore", "remember")),
        DECISION_FORGOTTEN_EARLY(9, instead("Participant#commit", "sendAfterCommit", "atOnce")),
        PROMISED_BIRTH_NOT_AWAITED(28, instead("internal.turn.run.MessageLoop", "isPromised", "never")),
        PREPARED_NOT_CONVERTED(214,
                instead("internal.storage.image.TransactionsReader$Converted", "ofChange", "unchanged"));

        private final long seed;
        private final List<Change> changes;

        Fault(long seed, Change... changes) {
            this.seed = seed;
            this.changes = List.of(changes);
        }

        private static Change without(String caller, String method) {
            return new Change(caller.contains(".") ? caller : "internal.transaction." + caller, method, "");
        }

        private static Change instead(String caller, String method, String replacement) {
            return new Change(without(caller, method).caller(), method, "internal.transaction.Faults#" + replacement);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", fault.changes);
        Method faulty = classes.loadClass(TransactionRun.class.getName()).getDeclaredMethod("run", long.class);
        faulty.setAccessible(true);
        for (long seed = fault.seed; seed < fault.seed + SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause()
                        .isInstanceOf(AssertionError.class)
                        .message()
                        .doesNotContain("NoSuchMethodError", "IllegalAccessError", "VerifyError");
                var _ = TransactionRun.run(seed); // only the fault fails it
                System.out.println(fault + " is found by seed " + seed + ": "
                        + found.getCause().getMessage().strip().lines().findFirst().orElse(""));
                return;
            }
            assertThat(classes.planted()).as("calls that were changed").isPositive();
        }
        throw new AssertionError(
                fault + " is not found by " + SEEDS + " seeds; " + classes.planted() + " calls were changed");
    }
}
