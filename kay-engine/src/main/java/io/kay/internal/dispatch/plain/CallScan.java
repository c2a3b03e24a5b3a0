package io.kay.internal.dispatch.plain;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.World;
import io.kay.internal.dispatch.plain.MethodFinder.Finding;
import io.kay.internal.dispatch.plain.MethodFinder.Found;

/**
 * Finds out from bytecode whether a handler may call another instance, or uses code that cannot be followed. It takes a
 * bean to be of its declared class. That needs no proof: a call that the scan has missed is stopped when it is made.
 */
final class CallScan {

    private final MethodFinder finder;
    private final Set<Found> followed = new HashSet<>();

    CallScan(MethodFinder finder) {
        this.finder = finder;
    }

    void requireNoCall(Class<?> message) {
        finder.handlers(message).forEach(this::follow);
    }

    private void follow(Found method) {
        if (!KnownCode.isOfJdk(method.owner()) && followed.add(method)) {
            finder.enter(method);
            method.model().code().orElseThrow().forEach(step -> Callee.of(step).ifPresent(it -> call(method, it)));
        }
    }

    private void call(Found caller, Callee callee) {
        Class<?> owner = finder.load(callee.owner());
        String uses = caller.shown() + " uses " + owner.getSimpleName() + "." + callee.name();
        if ((owner == World.class || owner == Actors.class || owner == ActorSystem.class)
                && HandlerScan.isCall(callee.name(), callee.type().descriptorString())) {
            throw new Finding(uses);
        } else if (!KnownCode.callsNobody(owner)) {
            boolean isOwn = owner.isAssignableFrom(finder.actor);
            List<Found> targets = finder.targets(callee, isOwn ? finder.actor : owner);
            if (targets.isEmpty() && !isOwn) { // the abstract methods of an actor are its accessors
                throw new Finding(uses + ", whose code kay does not know");
            }
            targets.forEach(this::follow);
        }
    }
}
