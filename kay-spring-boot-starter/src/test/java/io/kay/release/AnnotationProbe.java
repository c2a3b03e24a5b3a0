package io.kay.release;

import static java.util.Objects.requireNonNull;
import static org.springframework.test.util.ReflectionTestUtils.getField;
import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import io.kay.Question;
import io.kay.Spawning;
import io.kay.events.changes.RecordedType;
import io.kay.events.route.Routes;
import io.kay.events.runtime.BeanMethod;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.Sharding;
import io.kay.internal.row.form.FormerConstants;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.storage.migration.Backfills;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.stale.StaleReads;
import io.kay.test.ActorTestKit;

/** Runs the code of the engine that acts on an annotation, on the classes of one cell. */
record AnnotationProbe(ClassLoader loader, AnnotationCell cell) {

    /** What kay makes of the cell, as far as an annotation can change it. */
    String observe(AnnotationCell.Mark mark) {
        return String.valueOf(switch (mark.name()) {
            case "Backfill" -> backfills();
            case "Correction" -> corrections();
            case "ErasesHistory", "KeepArguments", "KeepHistory" -> history();
            case "Formerly" -> formerNames();
            case "Hidden" -> hidden();
            case "KayListener", "KaySchedule", "KayTask" -> beanMethods(mark.type().asSubclass(Annotation.class));
            case "KeepsOrder" -> ValueTypes.of(load("shared.Code"), actor()) instanceof ValueType.Converted converted
                    && converted.form().keepsOrder();
            case "MayBeStale" -> messages().map(StaleReads::allowedFor).toList();
            case "OnFailure" -> failure();
            case "Publishes" -> invokeMethod(Routes.class, "declaredBy", definition());
            case "ShardKey" -> Sharding.partOf(definition()) != Sharding.WHOLE;
            case "Unique", "UniqueTogether" ->
                UniqueRule.withoutZeros(definition()).stream().map(UniqueRule::members).toList();
            default -> "only the compiler reads it";
        });
    }

    private List<?> backfills() {
        return Stream
                .concat(Stream.concat(Stream.<Class<?>>of(actor()), messages()).map(Backfills::of),
                        messages().filter(Question.class::isAssignableFrom).map(Backfills::ofAnswer))
                .flatMap(backfills -> Stream.of("own", "value.own", "value.[].own")
                        .map(path -> initial(backfills, path)))
                .toList();
    }

    private static String initial(Backfills backfills, String path) {
        Object value = invokeMethod(backfills, "initial", path);
        return String.valueOf(value);
    }

    /** The names of an enum's constants, and those of a migration's parameters. */
    private List<?> formerNames() {
        Class<?> values = load("io.kay.internal.storage.migration.FormerFields");
        return List.of(own("Value").filter(Class::isEnum).map(FormerConstants::of).toList(),
                Stream.of(ActorClasses.withAccessors(actor()).getDeclaredClasses())
                        .filter(type -> type.getSimpleName().startsWith("Former$"))
                        .flatMap(parameters -> Stream.of(parameters.getDeclaredFields()))
                        .map(field -> requireNonNull(
                                ReflectionTestUtils.<Stream<?>>invokeMethod(values, "names", field))
                                .toList())
                        .toList());
    }

    private List<?> hidden() {
        return List.of(HiddenFields.of(actor()).isEmpty(),
                Stream.of(messages(), own("Value"), Stream.of(ActorClasses.withAccessors(actor()).getDeclaredClasses()))
                        .flatMap(types -> types)
                        .filter(Class::isRecord)
                        .filter(HiddenComponents::mayHide)
                        .count());
    }

    private long corrections() {
        try (ActorTestKit kit = ActorTestKit.of(actor()).inOrder()) {
            Stream<?> handlers = invokeMethod(load("io.kay.imports.CorrectingHandler"), "of", kit.actors(actor()));
            return requireNonNull(handlers).toList().size();
        }
    }

    private List<?> history() {
        if (!RecordedType.isRecorded(actor())) {
            return List.of();
        }
        var handlers = (Collection<?>) getField(new RecordedType(definition(), "1", () -> ""), "handlers");
        return requireNonNull(handlers).stream()
                .map(handler -> getField(handler, "kind") + " " + (getField(handler, "arguments") != null))
                .toList();
    }

    private int beanMethods(Class<? extends Annotation> annotation) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        own("Bean").forEach(type -> beans.registerBeanDefinition("bean", new RootBeanDefinition(type)));
        return BeanMethod.find(beans, annotation).size();
    }

    /** What the caller of a handler that throws gets. */
    @SuppressWarnings("unchecked") // the type handles both
    private @Nullable String failure() {
        try (ActorTestKit kit = ActorTestKit.of(actor()).inOrder().allowPanics().allowFailures()) {
            try {
                var _ = kit.ask(kit.spawn((Spawning<Object>) message("Open")), (Question<Object, ?>) message("Fail"));
                return null;
            } catch (RuntimeException e) {
                return e.getClass().getName();
            }
        }
    }

    private Object message(String name) {
        return BeanUtils
                .instantiateClass(messages().filter(type -> type.getSimpleName().equals(name)).findAny().orElseThrow());
    }

    private Stream<Class<?>> messages() {
        return definition().handled().stream().map(MessageCodec::type);
    }

    private ActorTypeDefinition<?> definition() {
        return ActorTypeDefinitions.of(actor());
    }

    private Class<?> actor() {
        return load(cell.packageName() + ".Thing");
    }

    private Stream<Class<?>> own(String name) {
        String full = cell.packageName() + "." + cell.className(name);
        return ClassUtils.isPresent(full, loader) ? Stream.of(load(full)) : Stream.of();
    }

    private Class<?> load(String name) {
        return ClassUtils.resolveClassName(name, loader);
    }
}
