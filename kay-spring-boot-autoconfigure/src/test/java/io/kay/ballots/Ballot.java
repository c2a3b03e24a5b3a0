package io.kay.ballots;

import java.util.List;

import jakarta.validation.constraints.Max;

import io.kay.annotation.ActorType;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.MaxLength;

/** Takes points from pages, within a constraint, and texts within their bounds. */
@ActorType
public class Ballot {

    public record Remark(@MaxLength(3) String text) {}

    private int sum;

    @FromBrowser
    public int vote(@Max(5) int points) { return sum += points; }

    @FromBrowser
    public int comment(@MaxLength(3) String title, @MaxLength(1) List<Remark> remarks) { return ++sum; }
}
