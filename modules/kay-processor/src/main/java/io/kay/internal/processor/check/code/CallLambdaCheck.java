package io.kay.internal.processor.check.code;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreePath;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Refuses a lambda that kay records as one call, but that says more than this call. It runs at once on a stand-in,
 * whose methods return 0 or null. What the source leaves in doubt, the engine's {@code LambdaScan} decides at the call.
 */
public record CallLambdaCheck(Mirrors mirrors, SourceIndex source, Findings findings) implements Check<TreePath> {

    /** In each of these methods, a {@code Consumer} or {@code Function} is recorded. It is the last parameter. */
    private static final Pattern RECORDS = Pattern.compile("io\\.kay\\.((Actors|World|plain\\.Calls)"
            + "\\.(send|ask|run|step|message|question|birth|create)|events\\.supervision\\.Progress\\.send"
            + "|runs\\.RunBuilder\\.phase"
            + "|(subscription\\.Subscriptions|reactive\\.ReactiveActorSystem|test\\.ActorTestKit)\\.subscribe)");
    private static final ClassName CONSUMER = ClassName.get("java.util.function", "Consumer");
    private static final ClassName FUNCTION = ClassName.get("java.util.function", "Function");
    private static final ClassName KAY_EXCEPTION = ClassName.get("io.kay", "KayException");
    private static final Set<Tree.Kind> LOOPS = Set.of(Tree.Kind.FOR_LOOP, Tree.Kind.ENHANCED_FOR_LOOP,
            Tree.Kind.WHILE_LOOP, Tree.Kind.DO_WHILE_LOOP);
    private static final Set<Tree.Kind> JUMPS =
            Set.of(Tree.Kind.RETURN, Tree.Kind.BREAK, Tree.Kind.CONTINUE, Tree.Kind.YIELD);
    private static final int LONGEST_QUOTE = 160;

    /** The lambdas and method references that an invocation gives to kay, to be recorded as a call. */
    static List<TreePath> recordedBy(TreePath invocation, SourceIndex source, Mirrors mirrors) {
        if (!RECORDS.matcher(source.callee(invocation)).matches()
                || !(source.element(invocation) instanceof ExecutableElement method)
                || method.getParameters().isEmpty()
                || Stream.of(CONSUMER, FUNCTION)
                        .noneMatch(type -> mirrors.is(method.getParameters().getLast().asType(), type))) {
            return List.of();
        }
        return source.origins(SourceIndex.arguments(invocation).getLast())
                .stream()
                .filter(origin -> origin.getLeaf() instanceof LambdaExpressionTree
                        || origin.getLeaf() instanceof MemberReferenceTree)
                .toList();
    }

    @Override
    public void check(TreePath type) {
        SourceIndex.walk(type, path -> recordedBy(path, source, mirrors).forEach(function -> {
            if (function.getLeaf() instanceof LambdaExpressionTree tree && tree.getParameters().size() == 1
                    && source.element(
                            new TreePath(function, tree.getParameters().getFirst())) instanceof VariableElement standIn
                    && standIn.asType().getKind() == TypeKind.DECLARED) {
                new Lambda(this, function, standIn).check();
            }
        }));
    }

    /** One lambda, and its parameter. */
    private record Lambda(Mirrors mirrors, SourceIndex source, Findings findings, TreePath path,
            VariableElement standIn) {

        Lambda(CallLambdaCheck check, TreePath path, VariableElement standIn) {
            this(check.mirrors, check.source, check.findings, path, standIn);
        }

        void check() {
            source.uses(standIn)
                    .stream()
                    .flatMap(use -> mistake(use.getParentPath()).stream())
                    .findFirst()
                    .ifPresent(deed -> findings.forbid(path, "The lambda " + deed + "; it runs at once on a stand-in"
                            + " without state, only to name one call that comes later. "
                            + calls().filter(this::isHandedOut)
                                    .findFirst()
                                    .map(this::wayToResult)
                                    .orElseGet(this::wayOut)));
        }

        /** @param selection the tree around a use of the stand-in */
        private Optional<String> mistake(TreePath selection) {
            Element member = source.element(selection);
            boolean isReference = selection.getLeaf() instanceof MemberReferenceTree;
            if (member == null || !(isReference || selection.getLeaf() instanceof MemberSelectTree)
                    || member.getModifiers().contains(Modifier.STATIC) || isOfObject(member)) {
                return Optional.empty();
            }
            String name = actor() + "." + member.getSimpleName();
            TreePath call = isReference ? selection : selection.getParentPath();
            if (member.getKind().isField()) {
                return Optional.of("uses the field " + name);
            } else if (member.getModifiers().contains(Modifier.PRIVATE)) {
                return Optional.of("calls " + name + ", which is no handler");
            } else if (isInLoop(call)) {
                return Optional.of("calls " + name + " in a loop");
            } else if (isReference || !isOwn(call)) {
                return Optional.empty();
            } else if (hasResult(call) && isUsed(call, new HashSet<>())) {
                return Optional.of("uses the result of " + name);
            } else if (hasResult(call) && answer().isPresent()
                    && call.getParentPath().getLeaf() instanceof ExpressionStatementTree) {
                return Optional.of("returns another value than the result of " + name);
            } else if (catchesFailure(call)) {
                return Optional.of("catches the failure of " + name);
            }
            return calls().filter(later -> follows(later, call))
                    .findFirst()
                    .map(source::element)
                    .map(second -> "calls " + name + " and " + actor() + "." + second.getSimpleName());
        }

        private static boolean isOfObject(Element member) {
            return member instanceof ExecutableElement method
                    && (Members.isOfObject(method) || method.getSimpleName().contentEquals("getClass"));
        }

        /** The calls on the stand-in that stand in this lambda itself. */
        private Stream<TreePath> calls() {
            return source.uses(standIn)
                    .stream()
                    .filter(use -> use.getParentPath().getLeaf() instanceof MemberSelectTree)
                    .map(use -> use.getParentPath().getParentPath())
                    .filter(call -> call.getLeaf() instanceof MethodInvocationTree && isOwn(call)
                            && source.element(call) instanceof ExecutableElement method && !isOfObject(method));
        }

        private boolean isOwn(TreePath code) {
            return SourceIndex.around(code, Tree.Kind.LAMBDA_EXPRESSION, Tree.Kind.CLASS)
                    .filter(function -> function.getLeaf().equals(path.getLeaf()))
                    .isPresent();
        }

        /** A tree and those around it, inside the lambda. */
        private List<TreePath> outwards(TreePath code) {
            return Stream.iterate(code, each -> !each.getLeaf().equals(path.getLeaf()), TreePath::getParentPath)
                    .toList();
        }

        private boolean hasResult(TreePath call) {
            return source.type(call).filter(type -> type.getKind() != TypeKind.VOID).isPresent();
        }

        /** Whether a value is not merely dropped or returned. */
        private boolean isUsed(TreePath value, Set<Element> seen) {
            TreePath user = value.getParentPath();
            return switch (user.getLeaf()) {
                case ExpressionStatementTree _,ReturnTree _,LambdaExpressionTree _ -> false;
                case ParenthesizedTree _ -> isUsed(user, seen);
                case TypeCastTree _ -> converts(value, user) || isUsed(user, seen);
                case ConditionalExpressionTree choice ->
                    choice.getCondition().equals(value.getLeaf()) || isUsed(user, seen);
                case YieldTree _,CaseTree _ -> SourceIndex.around(user, Tree.Kind.SWITCH_EXPRESSION)
                        .filter(choice -> isUsed(choice, seen))
                        .isPresent();
                case VariableTree _ -> isUsedBy(source.element(user), seen);
                case AssignmentTree assignment -> isUsed(user, seen)
                        || isUsedBy(source.element(new TreePath(user, assignment.getVariable())), seen);
                default -> true;
            };
        }

        /** A variable that gets other values too is left to the engine, which knows the order of the statements. */
        private boolean isUsedBy(@Nullable Element variable, Set<Element> seen) {
            return variable == null || variable.getKind() != ElementKind.LOCAL_VARIABLE
                    || (source.values(variable).size() == 1 && seen.add(variable)
                            && source.uses(variable).stream().anyMatch(use -> isUsed(use, seen)));
        }

        private boolean converts(TreePath value, TreePath cast) {
            List<TypeKind> kinds = Stream.of(value, cast)
                    .flatMap(each -> source.type(each).stream())
                    .map(type -> (type.getKind() == TypeKind.DECLARED ? mirrors.unboxed(type) : type).getKind())
                    .filter(TypeKind::isPrimitive)
                    .toList();
            return kinds.size() == 2 && kinds.getFirst() != kinds.getLast();
        }

        private boolean isInLoop(TreePath call) {
            for (TreePath around : outwards(call)) {
                boolean isFunction = around.getLeaf() instanceof LambdaExpressionTree
                        || around.getLeaf() instanceof MemberReferenceTree;
                if (isFunction && source.callee(around.getParentPath()).matches("java\\..*\\.forEach\\w*")) {
                    return true;
                } else if (LOOPS.contains(around.getLeaf().getKind()) && isOwn(call)) {
                    return !mayLeave(around) && !(hasResult(call) && isUsed(call, new HashSet<>()));
                }
            }
            return false;
        }

        private static boolean mayLeave(TreePath code) {
            return SourceIndex.inside(code).anyMatch(part -> JUMPS.contains(part.getLeaf().getKind()));
        }

        private boolean catchesFailure(TreePath call) {
            return outwards(call).stream()
                    .anyMatch(block -> block.getParentPath().getLeaf() instanceof TryTree attempt
                            && attempt.getBlock().equals(block.getLeaf())
                            && attempt.getCatches()
                                    .stream()
                                    .map(clause -> new TreePath(new TreePath(block.getParentPath(), clause),
                                            clause.getParameter()))
                                    .flatMap(caught -> source.type(caught).stream())
                                    .anyMatch(caught -> caught.getKind() == TypeKind.DECLARED
                                            && mirrors.as(caught, KAY_EXCEPTION).isPresent()));
        }

        /**
         * Whether one call is sure to come after another: they stand in two statements of one block, one of them
         * always runs, and nothing leaves the block between them. Two conditions may exclude each other, so there the
         * call decides.
         */
        private boolean follows(TreePath later, TreePath call) {
            for (TreePath first : outwards(call)) {
                for (TreePath second : outwards(later)) {
                    if (first.getParentPath().getLeaf() instanceof BlockTree block
                            && block.equals(second.getParentPath().getLeaf())) {
                        int from = block.getStatements().indexOf(first.getLeaf());
                        int to = block.getStatements().indexOf(second.getLeaf());
                        return from < to && (isWhole(first, call) || isWhole(second, later)) && block.getStatements()
                                .subList(from, to)
                                .stream()
                                .noneMatch(between -> mayLeave(new TreePath(first.getParentPath(), between)));
                    }
                }
            }
            return false;
        }

        private static boolean isWhole(TreePath statement, TreePath call) {
            return call.getParentPath().getLeaf().equals(statement.getLeaf());
        }

        /** The type that the lambda returns; empty if it returns nothing. */
        private Optional<TypeMirror> answer() {
            return source.type(path)
                    .filter(type -> mirrors.is(type, FUNCTION))
                    .flatMap(type -> ((DeclaredType) type).getTypeArguments().stream().skip(1).findFirst());
        }

        private String actor() {
            return mirrors.element(standIn.asType()).getSimpleName().toString();
        }

        /** Whether the lambda exists to pass a result to other code, which could not move into a handler. */
        private boolean isHandedOut(TreePath call) {
            return answer().isEmpty() && calls().count() == 1
                    && call.getParentPath().getLeaf() instanceof MethodInvocationTree;
        }

        private String wayToResult(TreePath call) {
            return "To get the result, pass " + standIn + " -> " + call.getLeaf() + " to ask, or for all instances to"
                    + " question and ActorSystem.collect, and use what that returns";
        }

        /** The lambda's code as a handler, whose parameters are the variables that the lambda captures. */
        private String wayOut() {
            Tree body = ((LambdaExpressionTree) path.getLeaf()).getBody();
            Set<Element> declared = SourceIndex.inside(path)
                    .filter(part -> part.getLeaf() instanceof VariableTree)
                    .flatMap(part -> Stream.ofNullable(source.element(part)))
                    .collect(Collectors.toSet());
            List<Element> captured = SourceIndex.inside(path)
                    .filter(part -> part.getLeaf() instanceof IdentifierTree)
                    .map(source::element)
                    .filter(Objects::nonNull)
                    .filter(named -> named instanceof VariableElement && !named.getKind().isField()
                            && !declared.contains(named))
                    .distinct()
                    .toList();
            String parameter = Pattern.quote(standIn.getSimpleName().toString());
            String code = (body instanceof BlockTree ? body.toString()
                    : "{ " + (answer().isPresent() ? "return " : "") + body + "; }").replaceAll("\\s+", " ")
                    .replaceAll("(?<![\\w.])" + parameter + "\\.(?=\\w+\\()", "")
                    .replaceAll("(?<![\\w.])" + parameter + "(?=\\.|::)", "this");
            return "Give " + actor() + " a method such as public "
                    + answer().map(mirrors::unboxed).map(mirrors::display).orElse("void") + " update("
                    + PlainModel.join(captured, ", ", each -> mirrors.display(each.asType()) + " " + each) + ") "
                    + (code.length() > LONGEST_QUOTE ? "{ ... }" : code) + ", and write " + standIn + " -> " + standIn
                    + ".update(" + PlainModel.join(captured, ", ", Element::toString) + ")";
        }
    }
}
