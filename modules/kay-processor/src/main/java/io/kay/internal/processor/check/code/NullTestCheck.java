package io.kay.internal.processor.check.code;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Name;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.NeverNull;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Finds a test for null of what can be null in an object, but never is in kay. It is refused for a field that begins
 * empty instead. For a parameter or a component it is only idle, as a call that brings null there fails.
 */
public record NullTestCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, NeverNull neverNull,
        Findings findings) implements Check<TreePath> {

    /** The methods that test their first argument. */
    private static final Pattern TESTS = Pattern.compile("java\\.util\\.Objects\\.(isNull|nonNull|requireNonNull\\w*)"
            + "|java\\.util\\.(Optional|stream\\.Stream)\\.ofNullable"
            + "|org\\.springframework\\.util\\.Assert\\.(isNull|notNull)");
    /** The usual names of methods that throw unless their argument is as it should be. */
    private static final Pattern GUARDS =
            Pattern.compile(".*\\.((require(?!NonNullElse)|check|assert|ensure|validate)\\w*|isTrue|notNull|state)");
    /** The source of an empty collection, and of what is computed from one. */
    private static final Pattern BLANK = Pattern.compile("0(\\.0)?[LF]?|\"\"|false|BigDecimal\\.ZERO"
            + "|new [\\w.]*(List|Set|Map)(<.*>)?\\(\\)|\\w*(List|Set|Map)::(new|of)|new [\\w.]+\\[0]"
            + "|(List|Set|Map)\\.of\\(\\)|(Collections|Optional|Stream)\\.empty\\w*\\(\\)");

    /** The statements that do nothing if the collection {@code #} is empty. */
    private static final String IDLE_IF_EMPTY =
            "(?s)#\\.(forEach|remove|retain|clear|sort|stream|values|ifPresent).*|.*\\.(add|put)All\\(#\\);";

    /** A field or parameter, and the tested part of it: itself, or a component of its record at any depth. */
    private record Place(Element root, Element part, String path) {}

    @Override
    public void check(TreePath type) {
        SourceIndex.walk(type,
                test -> tested(test).ifPresent(value -> place(value, new HashSet<>())
                        .filter(place -> neverNull.holds(place.part) && !isInMethodOfObject(test))
                        .ifPresent(place -> judge(test, value, place))));
    }

    /** The expression that a tree tests for null. */
    private Optional<TreePath> tested(TreePath path) {
        List<TreePath> arguments = SourceIndex.arguments(path);
        return switch (path.getLeaf()) {
            case BinaryTree test when test.getKind() == Tree.Kind.EQUAL_TO
                    || test.getKind() == Tree.Kind.NOT_EQUAL_TO ->
                besideNull(new TreePath(path, test.getLeftOperand()), new TreePath(path, test.getRightOperand()));
            case CaseTree label when label.getExpressions().stream().anyMatch(NullTestCheck::isNull) -> {
                TreePath choice = path.getParentPath();
                yield Optional.of(new TreePath(choice, choice.getLeaf() instanceof SwitchTree statement
                        ? statement.getExpression()
                        : ((SwitchExpressionTree) choice.getLeaf()).getExpression()));
            }
            case MethodInvocationTree _ when !arguments.isEmpty() -> switch (source.callee(path)) {
                case "java.util.Objects.equals" -> besideNull(arguments.getFirst(), arguments.getLast());
                case "java.util.Objects.toString" ->
                    Optional.of(arguments.getFirst()).filter(_ -> arguments.size() == 2);
                case String callee -> Optional.of(arguments.getFirst()).filter(_ -> TESTS.matcher(callee).matches());
            };
            default -> Optional.empty();
        };
    }

    private static Optional<TreePath> besideNull(TreePath left, TreePath right) {
        return isNull(left.getLeaf()) ? Optional.of(right) : Optional.of(left).filter(_ -> isNull(right.getLeaf()));
    }

    private static boolean isNull(Tree tree) {
        return tree.getKind() == Tree.Kind.NULL_LITERAL;
    }

    private Optional<Place> place(TreePath expression, Set<Element> seen) {
        List<TreePath> branches = source.branches(expression).toList();
        Element named = branches.size() == 1 ? source.element(branches.getFirst()) : null;
        if (named == null || !seen.add(named)) {
            return Optional.empty();
        } else if (parts.isState(named) || isArgument(named)) {
            return Optional.of(new Place(named, named, Places.path(named)));
        }
        Optional<VariableElement> field = field(named);
        if (field.isPresent() && mirrors.isRecord(Members.declaring(named))) {
            return SourceIndex.receiver(branches.getFirst())
                    .flatMap(record -> place(record, seen))
                    .filter(_ -> source.values(named).isEmpty())
                    .map(outer -> new Place(outer.root, field.get(), outer.path + "." + field.get().getSimpleName()));
        }
        List<TreePath> values = source.values(named);
        if (values.size() == 1 && (named.getKind() == ElementKind.LOCAL_VARIABLE || isGetter(named))) {
            return place(values.getFirst(), seen);
        }
        // The body of a getter in another file is out of sight, so its name must do.
        return field.filter(state -> values.isEmpty() && parts.isState(state) && neverNull.holds(named))
                .map(state -> new Place(state, state, Places.path(state)));
    }

    /** Whether a variable is a handler's parameter. That of a lambda has the same kind, and the same owner. */
    private boolean isArgument(Element variable) {
        return variable.getEnclosingElement() instanceof ExecutableElement method
                && method.getParameters().contains(variable) && parts.isHandler(method);
    }

    private static boolean isGetter(Element member) {
        return member instanceof ExecutableElement method && method.getKind() == ElementKind.METHOD
                && method.getParameters().isEmpty();
    }

    /** The field that a member is, or after which a getter is named. */
    private Optional<VariableElement> field(Element member) {
        if (!isGetter(member)) {
            return member.getKind() == ElementKind.FIELD ? Optional.of((VariableElement) member) : Optional.empty();
        }
        Name name = member.getSimpleName();
        return ElementFilter.fieldsIn(Members.declaring(member).getEnclosedElements())
                .stream()
                .filter(field -> name.contentEquals(field.getSimpleName())
                        || name.contentEquals("get" + Names.capitalized(field.getSimpleName().toString())))
                .filter(field -> mirrors.types()
                        .isSameType(field.asType(), ((ExecutableElement) member).getReturnType()))
                .findFirst();
    }

    /** IDEs and Lombok write these methods with a test for each field. */
    private boolean isInMethodOfObject(TreePath test) {
        return SourceIndex.around(test, Tree.Kind.METHOD)
                .filter(path -> source.element(path) instanceof ExecutableElement method
                        && Members.isOfObject(method))
                .isPresent();
    }

    private void judge(TreePath test, TreePath value, Place place) {
        String tested = place.path + " is tested for null, but ";
        String wayOut = "; " + neverNull.wayOut(place.part);
        if (place.root.getKind() == ElementKind.PARAMETER) {
            if (!throwsIfNull(test) && !isReplacedBefore(test, place.root)) {
                findings.advise(test, place.root, tested + "a call with null fails before the handler runs" + wayOut);
            }
        } else if (!place.part.equals(place.root)) {
            findings.advise(test, place.root, tested + "a call that stores null there fails" + wayOut);
        } else if (parts.mayBeUnset(place.root) && !treatsEmptyAlike(test, value, place.root)) {
            findings.refuse(test, place.root,
                    tested + "in kay it begins as an empty " + mirrors.display(place.root.asType()) + wayOut);
        }
    }

    private boolean isReplacedBefore(TreePath test, Element parameter) {
        SourcePositions positions = Objects.requireNonNull(mirrors.trees()).getSourcePositions();
        ToLongFunction<TreePath> start = path -> positions.getStartPosition(path.getCompilationUnit(), path.getLeaf());
        return source.values(parameter)
                .stream()
                .anyMatch(value -> start.applyAsLong(value) < start.applyAsLong(test)
                        && SourceIndex.inside(value).noneMatch(part -> part.getLeaf().equals(test.getLeaf())));
    }

    /** Whether null leads to an exception, as it does in kay. */
    private boolean throwsIfNull(TreePath test) {
        if (test.getLeaf() instanceof CaseTree label) {
            return label.getBody() != null ? throwsAtEnd(label.getBody())
                    : label.getStatements().stream().anyMatch(NullTestCheck::throwsAtEnd);
        } else if (GUARDS.matcher(source.callee(test)).matches() || endsInOrElseThrow(test)) {
            return true;
        }
        Condition condition = condition(test);
        TreePath user = condition.whole.getParentPath();
        return switch (user.getLeaf()) {
            case IfTree choice when condition.ifNull -> throwsAtEnd(choice.getThenStatement());
            case IfTree choice -> throwsAtEnd(choice.getElseStatement() != null ? choice.getElseStatement()
                    : user.getParentPath().getLeaf());
            case AssertTree _ -> true;
            default -> !condition.ifNull && GUARDS.matcher(source.callee(user)).matches();
        };
    }

    private static boolean endsInOrElseThrow(TreePath call) {
        String next = SourceIndex.selected(call);
        return next.equals("orElseThrow")
                || (next.matches("map|filter") && endsInOrElseThrow(call.getParentPath().getParentPath()));
    }

    private static boolean throwsAtEnd(Tree statement) {
        return statement instanceof ThrowTree || (statement instanceof BlockTree block
                && block.getStatements().stream().anyMatch(ThrowTree.class::isInstance));
    }

    /** The widest condition that a test decides if the value is null, and the result that it then has. */
    private record Condition(TreePath whole, boolean ifNull) {}

    private Condition condition(TreePath test) {
        boolean result = test.getLeaf().getKind() != Tree.Kind.NOT_EQUAL_TO && !source.callee(test).endsWith("nonNull");
        for (TreePath whole = test;; whole = whole.getParentPath()) {
            Tree.Kind outer = whole.getParentPath().getLeaf().getKind();
            if (outer == Tree.Kind.LOGICAL_COMPLEMENT) {
                result = !result;
            } else if (outer != Tree.Kind.PARENTHESIZED
                    && outer != (result ? Tree.Kind.CONDITIONAL_OR : Tree.Kind.CONDITIONAL_AND)) {
                return new Condition(whole, result);
            }
        }
    }

    /**
     * Whether the code does the same for null as for the empty collection with which the field begins in kay. That
     * holds for {@code x == null || x.isEmpty()}, {@code x == null ? 0 : x.size()}, a loop behind the test, and
     * {@code if (x == null) x = new HashSet<>()}.
     */
    private boolean treatsEmptyAlike(TreePath test, TreePath value, Element field) {
        String x = value.getLeaf().toString();
        if (source.callee(test).matches(".*\\.requireNonNullElse(Get)?")) {
            return isBlank(SourceIndex.arguments(test).getLast().getLeaf());
        } else if (source.callee(test).equals("java.util.stream.Stream.ofNullable")) {
            return SourceIndex.selected(test).equals("flatMap");
        } else if (SourceIndex.selected(test).matches("orElse(Get)?")) {
            return SourceIndex.arguments(test.getParentPath().getParentPath())
                    .stream()
                    .anyMatch(other -> isBlank(other.getLeaf()));
        }
        Condition condition = condition(test);
        String quoted = Pattern.quote(x);
        String size = "#\\.(size\\(\\)|length)";
        String finds = "#\\.(contains\\w*|remove|stream\\(\\)\\.anyMatch)\\(.*\\)|#\\.isPresent\\(\\)";
        String sameForEmpty = condition.ifNull
                ? "\\|\\| (#\\.isEmpty\\(\\)|" + size + " (== 0|<=? .*)|\\w+ >= " + size + "|!(" + finds + "))"
                : "&& (!#\\.isEmpty\\(\\)|" + size + " (!= 0|>=? .*)|\\w+ < " + size + "|" + finds + ")";
        String whole = condition.whole.getLeaf().toString();
        if (whole.matches("(?s).*" + sameForEmpty.replace("#", quoted) + "($|\\)| [&|]).*")) {
            return true;
        }
        TreePath user = condition.whole.getParentPath();
        if (user.getLeaf() instanceof ConditionalExpressionTree choice) {
            return isBlank(condition.ifNull ? choice.getTrueExpression() : choice.getFalseExpression())
                    && (condition.ifNull ? choice.getFalseExpression() : choice.getTrueExpression()).toString()
                            .contains(x);
        }
        if (!(user.getLeaf() instanceof IfTree choice) || choice.getElseStatement() != null) {
            return false;
        }
        List<? extends Tree> then = choice.getThenStatement() instanceof BlockTree block ? block.getStatements()
                : List.of(choice.getThenStatement());
        if (!condition.ifNull) {
            return then.stream().allMatch(statement -> doesNothingIfEmpty(statement, quoted));
        } else if (then.size() == 1 && then.getFirst() instanceof ReturnTree exit
                && user.getParentPath().getLeaf() instanceof BlockTree body) {
            List<? extends Tree> rest =
                    body.getStatements().subList(body.getStatements().indexOf(choice) + 1, body.getStatements().size());
            return exit.getExpression() == null ? rest.stream().allMatch(next -> doesNothingIfEmpty(next, quoted))
                    : isBlank(exit.getExpression()) && rest.stream().noneMatch(next -> adds(next, quoted));
        }
        return then.size() == 1 && then.getFirst() instanceof ExpressionStatementTree statement
                && statement.getExpression() instanceof AssignmentTree assignment
                && field.equals(source.element(new TreePath(user, assignment.getVariable())))
                && isBlank(assignment.getExpression());
    }

    private static boolean doesNothingIfEmpty(Tree statement, String collection) {
        return statement instanceof EnhancedForLoopTree loop
                ? loop.getExpression().toString().matches("(?s)" + collection + "\\b.*")
                : statement.toString().matches(IDLE_IF_EMPTY.replace("#", collection));
    }

    private static boolean adds(Tree statement, String collection) {
        return statement.toString().matches("(?s).*" + collection + "\\.(add|put|compute|merge).*");
    }

    private static boolean isBlank(Tree value) {
        return BLANK.matcher(value.toString()).matches();
    }
}
