package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.model.AlarmModel;
import io.kay.internal.processor.model.DurationText;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Pairs the alarms of an actor type with their handlers, and reports what is wrong with them. */
final class AlarmReader {
    /** The engine notes in one {@code long} which alarms of an instance have fired. */
    private static final int MAX_ALARMS = Long.SIZE;

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Sources sources;
    private final HandlerCheck handlerCheck;

    AlarmReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.sources = sources;
        this.handlerCheck = new HandlerCheck(mirrors, diagnostics);
    }

    /** The alarms in the order of declaration, then that of {@code @ExpireWhenIdle}. */
    List<AlarmModel> read(Members members, List<Property> state) {
        TypeElement type = members.type();
        Map<String, ExecutableElement> handlers = handlers(members);
        Optional<AlarmModel> idle = expiring(type).map(annotated -> idle(type, annotated, handlers));
        List<AlarmModel> alarms = new ArrayList<>();
        for (Property alarm : state.stream().filter(Property::isAlarm).toList()) {
            ExecutableElement handler = handlers.remove(alarm.name());
            if (handler != null) {
                alarms.add(new AlarmModel(alarm.name(), period(handler, type), false, Optional.of(handler)));
            } else if (idle.isPresent() && alarm.name().equals(AlarmModel.IDLE)) {
                error(alarm.getter(), type, "@ExpireWhenIdle has an alarm of this name; rename this one");
            } else {
                error(alarm.getter(), type, "the alarm has no handler; annotate a method with @OnAlarm(\""
                        + alarm.name() + "\")");
            }
        }
        idle.ifPresent(alarms::add);
        handlers.forEach((name, handler) -> error(handler, type, Names.display(type) + " has no alarm \"" + name
                + (name.equals(AlarmModel.IDLE) ? "\"; annotate the type with @ExpireWhenIdle"
                        : mirrors.isPlain(type) ? "\"; declare: private Alarm " + name
                                : "\"; declare: abstract Alarm " + name + "()")));
        if (alarms.size() > MAX_ALARMS) {
            diagnostics.error(type, Names.display(type) + ": an actor type has at most " + MAX_ALARMS + " alarms, not "
                    + alarms.size() + "; keep the times in a list, and set one alarm to the earliest");
        }
        return alarms;
    }

    /** The type itself if it has {@code @ExpireWhenIdle}, else the nearest supertype that has. */
    private Optional<TypeElement> expiring(TypeElement type) {
        return mirrors.hierarchy(type)
                .stream()
                .filter(each -> mirrors.has(each, Names.EXPIRE_WHEN_IDLE))
                .reduce((_, nearer) -> nearer);
    }

    private AlarmModel idle(TypeElement type, TypeElement annotated, Map<String, ExecutableElement> handlers) {
        ExecutableElement handler = handlers.remove(AlarmModel.IDLE);
        if (handler != null && !text(handler, Names.ON_ALARM, "every").isEmpty()) {
            error(handler, type, "the idle alarm repeats by the time of @ExpireWhenIdle; remove every");
        }
        String time = text(annotated, Names.EXPIRE_WHEN_IDLE, "value");
        OptionalLong micros = DurationText.micros(time);
        if (micros.isEmpty()) {
            diagnostics.error(type,
                    Names.display(annotated) + ": @ExpireWhenIdle(\"" + time + "\") " + DurationText.EXPECTED);
        }
        return new AlarmModel(AlarmModel.IDLE, micros.orElse(0), true, Optional.ofNullable(handler));
    }

    private long period(ExecutableElement handler, TypeElement type) {
        String every = text(handler, Names.ON_ALARM, "every");
        OptionalLong micros = DurationText.micros(every);
        if (micros.isEmpty() && !every.isEmpty()) {
            error(handler, type, "every = \"" + every + "\" " + DurationText.EXPECTED);
        }
        return micros.orElse(0);
    }

    private Map<String, ExecutableElement> handlers(Members members) {
        Map<String, ExecutableElement> byAlarm = new LinkedHashMap<>();
        for (ExecutableElement method : members.alarmHandlers()) {
            check(method, members.type());
            String name = text(method, Names.ON_ALARM, "value");
            ExecutableElement other = byAlarm.putIfAbsent(name, method);
            if (other != null) {
                error(method, members.type(), "the alarm \"" + name + "\" is already handled by " + Members.path(other)
                        + "; keep one of the two handlers");
            }
        }
        return byAlarm;
    }

    private void check(ExecutableElement method, TypeElement type) {
        handlerCheck.checkCallable(method, type, sources.reportable(method, type));
        if (method.getParameters().size() > 1
                || !method.getParameters().stream().allMatch(only -> mirrors.is(only.asType(), Names.WORLD))) {
            error(method, type, "the handler of an alarm gets no message; declare no parameter, or only World");
        }
        if (method.getReturnType().getKind() != TypeKind.VOID && !mirrors.is(method.getReturnType(), Names.FATE)) {
            error(method, type, "the handler of an alarm must return void or Fate, not "
                    + mirrors.display(method.getReturnType()));
        }
    }

    private String text(Element annotated, ClassName annotation, String member) {
        return String
                .valueOf(mirrors.value(mirrors.annotation(annotated, annotation).orElseThrow(), member).getValue());
    }

    private void error(ExecutableElement method, TypeElement type, String text) {
        diagnostics.error(sources.reportable(method, type), Members.path(method) + ": " + text);
    }
}
