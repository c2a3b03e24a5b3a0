package io.kay.internal.step;

import java.util.concurrent.CompletableFuture;

import io.kay.internal.inbox.PackedMessages;
import io.kay.internal.route.TurnSteps;
import io.kay.internal.step.StepProtocol.Report;
import io.kay.internal.turn.run.StepPasses;
import io.kay.message.Block;
import io.kay.message.Step;

/** What {@link PlantedStepFaultsTest} calls in the place of the product's methods. Each takes the receiver first. */
@SuppressWarnings("UnusedVariable") // the signatures are those of the replaced calls
public final class StepFaults {

    private StepFaults() {}

    public static Step none(TurnSteps steps) {
        return null;
    }

    public static Step none(TurnSteps steps, Step step) {
        return null;
    }

    public static boolean never(StepPasses passes, Step step) {
        return false;
    }

    public static PackedMessages unchanged(PackedMessages copies, Step step) {
        return copies;
    }

    static void uncounted(DomainStep step, Block block, int domain) {
        block.step(null);
    }

    static Failures noFailures(DomainStep step) {
        return null;
    }

    static CompletableFuture<Report> atOnce(Steps steps, Report report) {
        return CompletableFuture.completedFuture(report);
    }
}
