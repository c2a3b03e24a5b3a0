package io.kay.ballots;

import jakarta.validation.constraints.Max;

import io.kay.annotation.ActorType;
import io.kay.annotation.FromBrowser;

/** Takes points from pages, within a constraint. */
@ActorType
public class Ballot {

    private int sum;

    @FromBrowser
    public int vote(@Max(5) int points) { return sum += points; }
}
