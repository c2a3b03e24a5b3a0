package io.kay.internal.processor.check.declaration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.TypeName;
import com.sun.source.util.Trees;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.ShapeProbe;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/**
 * Refuses state that can be read before it has a value. Java would leave such a field null, but a row has no room for
 * that. Its zeros read as a real value: an empty token, the first constant of an enum, or the address of key 0.
 */
public record UnsetStateCheck(Mirrors mirrors, Sources sources, ActorParts parts, Findings findings)
        implements Check<TypeElement> {

    public static final String NAME = "unset-state";

    /** Judges an actor type. Of a base class, whose heirs may assign its state, it only notes the collections. */
    @Override
    public void check(TypeElement actor) {
        analysis(actor).ifPresent(of -> of.uninitialized().forEach(field -> {
            // Without a @Spawn method, only a plain class gets instances.
            if (mirrors.isPlain(actor) || (mirrors.has(actor, Names.ACTOR_TYPE) && of.births.hasSpawnMethod())) {
                of.whyUnset(field).ifPresent(why -> judge(field, of, why));
                if (of.earlyVisitors(field).findAny().isPresent()) {
                    parts.noteUnset(field);
                }
            } else if (parts.isView(field) && field.getModifiers().contains(Modifier.PRIVATE)) {
                of.whyUnset(field).ifPresent(_ -> parts.noteUnset(field));
            }
        }));
    }

    /**
     * The handlers of a plain class that must refuse a missing instance, each with its reason. They create none, but
     * would read a field that only the creating methods assign.
     */
    public Map<ExecutableElement, String> refusalsOfMissing(TypeElement actor) {
        Map<ExecutableElement, String> refusals = new HashMap<>();
        analysis(actor).ifPresent(of -> of.uninitialized()
                .filter(field -> of.whyUnset(field).isEmpty() && !findings.waives(field)
                        && misleadingShape(field, of.members).isPresent())
                .forEach(field -> of.earlyVisitors(field)
                        .forEach(visitor -> refusals.putIfAbsent(visitor, "There is no " + actor.getSimpleName()
                                + " with this key, so " + Members.path(field) + " has no value"))));
        return refusals;
    }

    private record Analysis(Members members, List<Element> state, FieldFlow flow, Births births) {

        Stream<Element> uninitialized() {
            Set<String> initialized = flow.initialized();
            return state.stream().filter(field -> !initialized.contains(name(field)));
        }

        /** Says why an instance may lack a value in a field. */
        Optional<String> whyUnset(Element field) {
            for (ExecutableElement birth : births.creating()) {
                FieldFlow.Effect effect = flow.of(birth);
                String method = Members.path(birth);
                if (effect.readEarly().contains(name(field))) {
                    return Optional.of(method + " may read it before it assigns it");
                } else if (!effect.assigned().contains(name(field))) {
                    return Optional.of(births.hasSpawnMethod() ? method + " may return without assigning it"
                            : "no @Spawn method assigns it, and " + method + " may create an instance without it");
                }
            }
            return births.areKnown() ? Optional.empty() : Optional.of("no @Spawn method assigns it");
        }

        Stream<ExecutableElement> earlyVisitors(Element field) {
            return births.visiting().stream().filter(method -> flow.of(method).readEarly().contains(name(field)));
        }
    }

    private Optional<Analysis> analysis(TypeElement actor) {
        Trees trees = mirrors.trees();
        Members members = new Members(mirrors, actor);
        List<Element> state = state(members);
        if (trees == null || state.isEmpty()) {
            return Optional.empty();
        }
        Set<String> names = state.stream().map(UnsetStateCheck::name).collect(Collectors.toSet());
        return Optional.of(new Analysis(members, state, new FieldFlow(mirrors, trees, members, names),
                new Births(mirrors, trees, members)));
    }

    /**
     * The fields that Java would begin as null. An accessor has no such beginning, and is documented to return zeros.
     * It counts only if it has an address, which would lead to another instance.
     */
    private List<Element> state(Members members) {
        return Stream
                .<Element>concat(
                        mirrors.variableFields(members.type()).stream().filter(field -> !parts.isSetByKay(field)),
                        members.abstractMethods()
                                .stream()
                                .filter(getter -> Members.isGetter(getter) && !members.keys().contains(name(getter)))
                                .filter(getter -> mirrors.is(members.valueType(getter), Names.KEY_ADDRESS)))
                .filter(field -> !members.valueType(field).getKind().isPrimitive())
                .toList();
    }

    private Optional<Shape> misleadingShape(Element field, Members members) {
        return new ShapeProbe(mirrors, members.type()).shape(field, members.valueType(field))
                .filter(UnsetStateCheck::passesForValue);
    }

    private void judge(Element field, Analysis of, String why) {
        Trees trees = Objects.requireNonNull(mirrors.trees());
        TypeMirror type = of.members.valueType(field);
        FieldReads reads = new FieldReads(mirrors, trees, sources, of.members, of.flow, of.births);
        parts.noteUnset(field);
        misleadingShape(field, of.members).filter(_ -> !findings.waives(field) && reads.mayRead(field))
                .ifPresent(shape -> {
                    DeclarationText declared = new DeclarationText(mirrors, field, type);
                    String zero = zero(shape).replace(mirrors.display(type), declared.spelledType());
                    findings.refuse(field, of.members.type(), Members.path(field) + " can be read before it has a"
                            + " value, as " + why + ". It would then be " + zero + ", and not null; "
                            + wayOut(field, declared, zero));
                });
    }

    private String wayOut(Element field, DeclarationText declared, String zero) {
        if (!sources.contains(Members.declaring(field))) {
            return "give it an initializer or @Nullable in that class, or assign it in each @Spawn method";
        } else if (field instanceof ExecutableElement || mirrors.has(field, UniquePlacement.UNIQUE)) {
            return "write `" + declared.nullable() + "`, or set it in each @Spawn method";
        }
        return "write `" + declared.nullable() + "` if it may be absent, or give it a value, as in `"
                + declared.initialized(zero) + "`";
    }

    /**
     * Whether the zeros of a type could be taken for a value that somebody gave. An empty collection is what anybody
     * expects. A generator without a seed throws, and nobody gets what is answered to an unset handle.
     */
    private static boolean passesForValue(Shape shape) {
        return switch (shape) {
            case Shape.Option _,Shape.Mapping _,Shape.Growing _ -> false;
            case Shape.Sequence sequence ->
                Set.of(ArrayTypeName.of(TypeName.BYTE), ArrayTypeName.of(TypeName.CHAR)).contains(sequence.type());
            case Shape.Value value -> !value.value().equals(JdkValue.ANSWER);
            case Shape.Composite composite -> composite.isRecord();
            default -> true;
        };
    }

    /** The source of the value that a new row has. */
    private static String zero(Shape shape) {
        String type = shape.type().toString().replaceAll("\\b(?:\\p{javaLowerCase}\\w*\\.)+", "");
        return switch (shape) {
            case Shape.Text _ -> "\"\"";
            case Shape.Decimal _ -> "BigDecimal.ZERO";
            case Shape.Address _ -> "Id.none()";
            case Shape.Primitive primitive -> switch (primitive.scalar()) {
                case BOOLEAN -> "false";
                case BYTE, SHORT, CHAR -> "(" + primitive.type().unbox() + ") 0";
                case INT -> "0";
                case LONG -> "0L";
                case FLOAT -> "0f";
                case DOUBLE -> "0.0";
            };
            case Shape.Enumeration constants -> type + "." + constants.constants().stream().findFirst().orElse("…");
            case Shape.Value _ -> switch (type) {
                case "Duration" -> "Duration.ZERO";
                case "UUID" -> "new UUID(0, 0)";
                default -> type.startsWith("Answer") ? "Answer.none()" : type + ".EPOCH";
            };
            case Shape.Option option -> option.isNullable() ? "null" : "Optional.empty()";
            case Shape.Sequence sequence when sequence.isArray() -> "new " + type.replaceFirst("\\[]", "[0]");
            case Shape.Sequence _,Shape.Mapping _,Shape.Growing _ ->
                type.matches("(List|Set|Map)<.*") ? type.replaceFirst("<.*", ".of()") : "…";
            case Shape.Composite whole when whole.isRecord() -> "new " + type.replaceFirst("<.*", "<>") + "("
                    + (whole.isKeyAddress() ? type.replaceAll(".*[<.](\\w+)>", "$1.class, ") : "")
                    + PlainModel.join(whole.components(), ", ", component -> zero(component.shape())) + ")";
            case Shape.Composite _ -> "null"; // only as a component, where an ordinary class may be absent
        };
    }

    private static String name(Element field) {
        return field.getSimpleName().toString();
    }
}
