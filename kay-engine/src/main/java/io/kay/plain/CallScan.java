package io.kay.plain;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.slf4j.Logger;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.World;
import io.kay.plain.MethodFinder.Finding;
import io.kay.plain.MethodFinder.Found;

/**
 * Finds out from bytecode whether a handler may call another instance. It follows all methods outside the JDK and kay's API, and a
 * method without code is a {@link Finding} too. It misses a call in a subclass of a bean, which then shows when it is made.
 */
final class CallScan {

    private static final Set<String> API = Set.of("io.kay", "io.kay.sim");
    private static final int MOST_METHODS = 500;

    private final MethodFinder finder;
    private final Set<Found> followed = new HashSet<>();

    CallScan(MethodFinder finder) {
        this.finder = finder;
    }

    void requireNoCall(Class<?> message) {
        finder.handlers(message).forEach(this::follow);
    }

    private void follow(Found method) {
        if (KnownCode.isOfJdk(method.owner()) || !followed.add(method)) {
            return;
        } else if (followed.size() > MOST_METHODS) {
            throw new Finding("it uses more methods than kay follows");
        }
        for (CodeElement step : method.model().code().map(CodeModel::elementList).orElse(List.of())) {
            if (step instanceof InvokeInstruction call) {
                call(method, call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol(),
                        call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE);
            } else if (step instanceof InvokeDynamicInstruction dynamic) {
                for (ConstantDesc argument : dynamic.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc target && !target.kind().name().endsWith("ETTER")) {
                        call(method, target.owner(), target.methodName(),
                                MethodTypeDesc.ofDescriptor(target.lookupDescriptor()),
                                target.kind().name().endsWith("VIRTUAL"));
                    }
                }
            }
        }
    }

    private void call(Found caller, ClassDesc ownerName, String name, MethodTypeDesc type, boolean virtual) {
        Class<?> owner = finder.load(ownerName);
        String uses = caller.shown() + " uses " + owner.getSimpleName() + "." + name;
        if ((owner == World.class || owner == Actors.class || owner == ActorSystem.class)
                && HandlerScan.isCall(name, type.descriptorString())) {
            throw new Finding(uses);
        } else if (owner.isArray() || owner == Logger.class || KnownCode.isOfJdk(owner)
                || API.contains(owner.getPackageName())) {
            return;
        }
        boolean isOwn = virtual && owner.isAssignableFrom(finder.actor);
        List<Found> targets = new ArrayList<>(finder.named(isOwn ? finder.actor : owner, name, type));
        if (!isOwn && !targets.isEmpty() && targets.getFirst().is(AccessFlag.ABSTRACT)) {
            throw new Finding(uses + ", whose code kay does not know");
        }
        targets.forEach(this::follow);
    }
}
