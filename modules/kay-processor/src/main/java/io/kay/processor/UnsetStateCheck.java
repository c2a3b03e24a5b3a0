package io.kay.processor;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.TypeName;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.Trees;

/**
 * Refuses state that can be read before it has a value. Java would leave such a field null, but a row has no room for
 * that. Its zeros read as a real value: an empty token, the first constant of an enum, or the address of key 0.
 */
record UnsetStateCheck(Mirrors mirrors, Sources sources, ActorParts parts, Findings findings) {

    /** Judges an actor type. Of a base class, whose heirs may assign its state, it only notes the collections. */
    void check(TypeElement actor) {
        Trees trees = mirrors.trees();
        Members members = new Members(mirrors, actor);
        List<Element> state = state(members);
        if (trees == null || state.isEmpty()) {
            return;
        }
        FieldFlow flow =
                new FieldFlow(mirrors, trees, members,
                        state.stream().map(UnsetStateCheck::name).collect(Collectors.toSet()));
        Set<String> initialized = flow.initialized();
        List<ExecutableElement> births = members.all().stream().filter(it -> mirrors.has(it, Names.SPAWN)).toList();
        for (Element field : state) {
            if (initialized.contains(name(field))) {
                continue;
            }
            // Without a @Spawn method, only a plain class gets instances.
            if (mirrors.isPlain(actor) || (mirrors.has(actor, Names.ACTOR_TYPE) && !births.isEmpty())) {
                whyUnset(name(field), births, flow)
                        .filter(_ -> !births.isEmpty() || !eachFirstCallAssigns(name(field), members, flow))
                        .ifPresent(why -> judge(field, members, why));
            } else if (parts.isView(field) && field.getModifiers().contains(Modifier.PRIVATE)) {
                whyUnset(name(field), births, flow).ifPresent(_ -> parts.noteUnset(field));
            }
        }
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
                                .filter(getter -> mirrors.is(members.valueType(getter), CompositeCode.KEY_ADDRESS)))
                .filter(field -> !members.valueType(field).getKind().isPrimitive())
                .toList();
    }

    private static Optional<String> whyUnset(String field, List<ExecutableElement> births, FieldFlow flow) {
        for (ExecutableElement birth : births) {
            FieldFlow.Effect effect = flow.of(birth);
            if (effect.readEarly().contains(field)) {
                return Optional.of(Members.path(birth) + " may read it before it assigns it");
            } else if (!effect.assigned().contains(field)) {
                return Optional.of(Members.path(birth) + " may return without assigning it");
            }
        }
        return births.isEmpty() ? Optional.of("no @Spawn method assigns it") : Optional.empty();
    }

    /** A class with a key and without a {@code @Spawn} method gets an instance by whichever call comes first. */
    private boolean eachFirstCallAssigns(String field, Members members, FieldFlow flow) {
        List<ExecutableElement> entrances = members.all()
                .stream()
                .filter(method -> parts.isHandler(method) || mirrors.has(method, Names.RECEIVE)
                        || mirrors.has(method, Names.ON_ALARM) || mirrors.has(method, MigrationCode.MIGRATION))
                .toList();
        return mirrors.hierarchy(members.type()).stream().anyMatch(parts::hasKeyField)
                && whyUnset(field, entrances, flow).isEmpty();
    }

    private void judge(Element field, Members members, String why) {
        TypeElement actor = members.type();
        TypeMirror type = members.valueType(field);
        parts.noteUnset(field);
        new ShapeProbe(mirrors, actor).shape(field, type).filter(UnsetStateCheck::passesForValue).ifPresent(shape -> {
            String spelled = Objects.requireNonNull(mirrors.trees()).getTree(field) instanceof VariableTree variable
                    && field.asType().getKind() != TypeKind.TYPEVAR ? variable.getType().toString()
                            : mirrors.display(type);
            String zero = zero(shape).replace(mirrors.display(type), spelled);
            // JSpecify's annotation must stand right before the simple name.
            String marked = spelled.replaceFirst("^(\\w+\\.)*", "$0@Nullable ") + " " + name(field);
            String access = field.getModifiers().contains(Modifier.PROTECTED) ? "protected " : "private ";
            String wayOut = !sources.contains(Members.declaring(field))
                    ? "give it an initializer or @Nullable in that class, or assign it in each @Spawn method"
                    : field instanceof ExecutableElement
                            ? "write `abstract " + marked + "();`, or set it in each @Spawn method"
                            : "write `" + access + marked + ";` if it may be absent, or give it a value, as in `"
                                    + access + spelled + " " + name(field) + " = " + zero + ";`";
            findings.refuse(field, actor, Members.path(field) + " can be read before it has a value, as " + why
                    + ". It would then be " + zero + ", and not null; " + wayOut);
        });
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
            case Shape.Composite _ -> "…";
        };
    }

    private static String name(Element field) {
        return field.getSimpleName().toString();
    }
}
