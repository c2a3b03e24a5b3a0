package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.KeyModel;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Reads the key of an actor type, and reports births that do not give it exactly one. */
public record KeyReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {

    public static final ClassName GENERATED = ClassName.get("io.kay.value", "GeneratedKey");

    /** The key; empty if the type has none, or after reporting what is wrong. */
    Optional<KeyModel> read(Members members, List<Property> properties, List<Handler> handlers) {
        List<Handler> spawnings = handlers.stream().filter(handler -> handler.kind() == MessageKind.SPAWNING).toList();
        if (members.keys().isEmpty()) {
            spawnings.forEach(spawning -> checkWithoutKey(members, spawning));
            return Optional.empty();
        }
        for (ExecutableElement computed : members.computedKeys()) {
            diagnostics.error(sources.reportable(computed, members.type()), Members.path(computed)
                    + ": a supertype declares this as the key, which is state; remove the body");
        }
        List<Property> keys = properties.stream().filter(Property::isKey).toList();
        if (keys.isEmpty() || !isOnlyKey(members.type(), keys)) {
            return Optional.empty();
        }
        Property key = keys.getFirst();
        List<KeyModel.Birth> births = new ArrayList<>();
        for (Handler spawning : spawnings) {
            if (spawning.message().isKeyed()) {
                component(members, key, spawning)
                        .ifPresent(name -> births.add(new KeyModel.Birth(spawning.messageName(), name)));
            } else {
                refuse(members.type(), spawning,
                        " has a key, and spawn returns before it is known whether that is free;"
                                + " implement KeyedSpawning<" + members.type().getSimpleName()
                                + ">, and call findOrSpawn or trySpawn");
            }
        }
        return Optional.of(new KeyModel(key, births));
    }

    private boolean isOnlyKey(TypeElement type, List<Property> keys) {
        Property first = keys.getFirst();
        if (mirrors.has(type, Names.IN_BROWSER)) {
            diagnostics.error(sources.reportable(first.getter(), type), Members.path(first.getter())
                    + ": instances in pages have no key, because only a server finds instances by key; remove @Key");
            return false;
        }
        for (Property other : keys.subList(1, keys.size())) {
            diagnostics.error(sources.reportable(other.getter(), type), Members.path(other.getter())
                    + ": an instance has one key, and that of " + Names.display(type) + " is " + first.name()
                    + "; remove one @Key, or make the key a record of both");
        }
        return keys.size() == 1;
    }

    private void checkWithoutKey(Members members, Handler spawning) {
        TypeElement type = members.type();
        String implemented = "Spawning<" + type.getSimpleName() + ">";
        Optional<? extends RecordComponentElement> marked = marked(spawning).stream().findFirst();
        String getter = "@Key abstract "
                + marked.map(component -> mirrors.display(component.asType()) + " " + component.getSimpleName())
                        .orElse("String name")
                + "()";
        Optional<ExecutableElement> unmarked = marked.flatMap(component -> getter(members, component));
        if (spawning.message().isKeyed() && mirrors.has(type, Names.IN_BROWSER)) {
            refuse(type, spawning, " lives in pages, where instances have no key; implement " + implemented);
        } else if (spawning.message().isKeyed() && unmarked.isPresent()) {
            diagnostics.error(sources.reportable(unmarked.get(), type), spawning.message().name() + ": "
                    + Names.display(type) + " has no key; annotate " + Members.path(unmarked.get()) + " with @Key");
        } else if (spawning.message().isKeyed()) {
            refuse(type, spawning, " has no key; declare one there, such as " + getter + ", or implement "
                    + implemented);
        } else if (marked.isPresent()) {
            refuse(type, spawning, " has no key; remove @Key, or declare " + getter + " there and implement Keyed"
                    + implemented);
        }
    }

    /** The getter with the name of a component. */
    private static Optional<ExecutableElement> getter(Members members, RecordComponentElement component) {
        return members.abstractMethods()
                .stream()
                .filter(method -> Members.isGetter(method)
                        && method.getSimpleName().equals(component.getSimpleName()))
                .findFirst();
    }

    private void refuse(TypeElement type, Handler spawning, String reason) {
        diagnostics.error(where(type, spawning), spawning.message().name() + ": " + Names.display(type) + reason);
    }

    /** The spawning record if its line is known, else its handler. */
    private Element where(TypeElement type, Handler spawning) {
        TypeElement record = spawning.message().record();
        return sources.contains(record) ? record : sources.reportable(spawning.method(), type);
    }

    private List<? extends RecordComponentElement> marked(Handler spawning) {
        return spawning.message()
                .record()
                .getRecordComponents()
                .stream()
                .filter(component -> isMarked(component, mirrors))
                .toList();
    }

    /** Whether a component is annotated as a key. Compilers that lose the annotation there keep it on the accessor. */
    public static boolean isMarked(RecordComponentElement component, Mirrors mirrors) {
        return mirrors.has(component, Names.KEY) || mirrors.has(component.getAccessor(), Names.KEY);
    }

    /** The name of the component with the key; empty after reporting why there is none. */
    private Optional<String> component(Members members, Property key, Handler spawning) {
        TypeElement type = members.type();
        TypeMirror keyType = members.signature(key.getter()).getReturnType();
        String declaration = "@Key " + mirrors.display(keyType) + " ";
        List<? extends RecordComponentElement> marked = marked(spawning);
        if (marked.isEmpty()) {
            refuse(type, spawning, " gets its key at birth, and no component is annotated with @Key; "
                    + (hasComponent(spawning, key.name()) ? "annotate " + key.name() + " with @Key"
                            : "declare one: " + declaration + key.name()));
            return Optional.empty();
        }
        RecordComponentElement component = marked.getLast();
        String path = spawning.message().name() + "." + component.getSimpleName();
        if (marked.size() > 1) {
            report(type, spawning, component, path + ": an instance has one key, and "
                    + marked.getFirst().getSimpleName() + " is annotated with @Key too; remove one @Key");
            return Optional.empty();
        }
        if (!mirrors.types().isSameType(mirrors.unboxed(component.asType()), mirrors.unboxed(keyType))) {
            report(type, spawning, component, path + ": the key " + Members.path(key.getter()) + " is of type "
                    + mirrors.display(keyType) + ", not " + mirrors.display(component.asType()) + "; declare: "
                    + declaration + component.getSimpleName());
            return Optional.empty();
        }
        return Optional.of(component.getSimpleName().toString());
    }

    private static boolean hasComponent(Handler spawning, String name) {
        return spawning.message()
                .record()
                .getRecordComponents()
                .stream()
                .anyMatch(component -> component.getSimpleName().contentEquals(name));
    }

    private void report(TypeElement type, Handler spawning, RecordComponentElement component, String text) {
        TypeElement record = spawning.message().record();
        diagnostics.error(sources.contains(record) ? mirrors.field(record, component) : where(type, spawning), text);
    }
}
