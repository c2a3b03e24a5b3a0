package io.kay.internal.runs;

import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.internal.runs.Protocol.Announce;
import io.kay.internal.runs.Protocol.Clear;
import io.kay.internal.runs.Protocol.Done;
import io.kay.internal.runs.Protocol.Drop;
import io.kay.internal.runs.Protocol.Join;
import io.kay.internal.runs.Protocol.Joined;
import io.kay.internal.runs.Protocol.Open;
import io.kay.internal.runs.Protocol.Out;
import io.kay.internal.runs.Protocol.Puts;
import io.kay.internal.runs.Protocol.Reply;
import io.kay.internal.runs.Protocol.Request;
import io.kay.internal.runs.Protocol.Restore;
import io.kay.internal.runs.Protocol.Seal;
import io.kay.internal.runs.Protocol.Show;
import io.kay.internal.runs.Protocol.Take;
import io.kay.internal.space.SharedSpace;

/**
 * The part that one process has in the attempts of a run. It does what the driver asks with the spaces, and vouches that
 * nothing has changed here since it joined. Any thread; this object guards all fields.
 */
final class Member {

    private final ActorSystem system;
    private final Machines machines;
    private final Controls controls;
    private final List<SharedSpace> spaces;

    /** Volatile: written under the lock, and read without it while a space is being sorted. */
    private volatile long attempt = Protocol.NO_ATTEMPT;
    /** That of the last attempt. Volatile like {@link #attempt}. */
    private volatile @Nullable Roster roster;
    private List<?> domains = List.of();
    private boolean driving;
    private boolean claimed;
    private boolean ran;
    private boolean left;

    Member(ActorSystem system, Machines machines, Controls controls, List<SharedSpace> spaces) {
        this.system = system;
        this.machines = machines;
        this.controls = controls;
        this.spaces = spaces;
    }

    long attempt() {
        return attempt;
    }

    /** Why no attempt can begin with a roster. */
    Optional<String> obstacle(Roster present) {
        return present.obstacle(roster);
    }

    /** While this process drives, it joins the attempt of no other. */
    synchronized void driving(boolean now) {
        driving = now;
        attempt = Protocol.NO_ATTEMPT;
    }

    /** Leaves an attempt, unless a later one has replaced it. */
    synchronized void drop(long number, String reason) {
        if (attempt == number) {
            attempt = Protocol.NO_ATTEMPT;
            controls.interrupt(reason);
        }
    }

    /** Touches the spaces no more, so that another run can have them. */
    synchronized void leave() {
        left = true;
        attempt = Protocol.NO_ATTEMPT;
    }

    synchronized Reply answer(long number, Request request) {
        if (request instanceof Join join) {
            return join(number, join);
        } else if (number != attempt || number == Protocol.NO_ATTEMPT) {
            return out("has restarted, or has lost touch with the driver");
        } else if (!machines.isAlone()
                && !(machines.roster().equals(roster) && machines.domainsHere().equals(domains))) {
            drop(number, "The machines or their domains have changed");
            return out("has seen the machines or their domains change");
        }
        return serve(request);
    }

    private Reply join(long number, Join join) {
        Roster present = machines.roster();
        Optional<String> obstacle = obstacle(present);
        if (left || (!driving && controls.leavesNow())) {
            return out("is leaving");
        } else if (obstacle.isPresent()) {
            return new Out(obstacle.get());
        } else if (!present.toString().equals(join.roster()) || driving != join.driver().equals(machines.name())) {
            return out("does not yet agree on the machines and their driver");
        }
        attempt = number;
        roster = present;
        domains = machines.domainsHere();
        if (!driving) {
            controls.drivenBy(join.driver(), false);
        }
        controls.prepare();
        return new Joined(claimed, system.restored().isPresent(), ran, controls.tick());
    }

    private Reply serve(Request request) {
        switch (request) {
            case Announce news -> {
                ran |= news.going();
                if (!driving) {
                    controls.follow(news);
                }
            }
            case Clear _ -> {
                claimed = true;
                spaces.forEach(SharedSpace::clear);
            }
            case Open open -> open.spaces().forEach(space -> spaces.get(space).open());
            case Seal seal -> seal.spaces().forEach(space -> spaces.get(space).seal());
            case Take take -> {
                spaces.get(take.space()).seal();
                return new Puts(spaces.get(take.space()).puts());
            }
            case Show show -> spaces.get(show.space()).show(show.putsOfOthers());
            case Restore restore -> spaces.get(restore.space()).restore(restore.content());
            case Drop drop -> drop(attempt, drop.reason());
            default -> {}
        }
        return request instanceof Announce || request instanceof Protocol.Confirm ? controls.wish() : new Done();
    }

    private Out out(String problem) {
        return new Out("Machine " + machines.name() + " " + problem);
    }
}
