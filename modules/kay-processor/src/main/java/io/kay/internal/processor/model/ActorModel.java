package io.kay.internal.processor.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;

/**
 * An actor type without mistakes, ready to be written.
 *
 * @param label the name in metrics, logs and inspection
 * @param partitions 0 for the system's default
 * @param leavesIdOpen whether {@code id()} has no implementation, which is usual
 * @param inBrowser the authority that a page needs to have instances; empty if the type does not live in pages
 * @param fromBrowser the authority that a page needs to send messages of traits; empty if it may not
 * @param key what users call an instance by
 * @param handlers spawnings first; an index here is a handler number
 * @param alarms an index here is the number of an alarm
 * @param indexed the properties with an index
 * @param base the class that the flyweight extends: the type, or the one that is generated around a plain class
 * @param reaches for a plain class, what its methods are expected to use, by the names of their generated handlers
 */
public record ActorModel(TypeElement type, String label, int partitions, boolean leavesIdOpen,
        ExecutableElement constructor,
        List<TypeElement> traits, RowLayout rows, Optional<String> inBrowser, Optional<String> fromBrowser,
        Optional<KeyModel> key, List<Handler> handlers, List<AlarmModel> alarms, List<IndexModel> indexed,
        TypeElement base,
        Map<String, Reach> reaches) {

    public ClassName name() {
        return ClassName.get(type);
    }

    public boolean isPlain() {
        return !base.equals(type);
    }
}
