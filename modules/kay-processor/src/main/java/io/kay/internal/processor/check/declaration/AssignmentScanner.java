package io.kay.internal.processor.check.declaration;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import javax.lang.model.element.Name;
import javax.lang.model.element.TypeElement;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LabeledStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreeScanner;
import org.jspecify.annotations.Nullable;

/**
 * Applies Java's rules of definite assignment to the state in one body. As there, code that cannot be reached counts as
 * having assigned everything, so a branch that throws takes nothing away where the branches meet.
 */
final class AssignmentScanner extends TreeScanner<@Nullable Void, @Nullable Void> {

    /** A jump whose target is not reached yet: its keyword and label, and what was assigned before it. */
    private record Jump(String target, Set<String> assigned) {}

    private final FieldFlow flow;
    private final TypeElement owner;
    /** The parameters and local variables in scope, which hide fields. */
    private final List<String> locals = new ArrayList<>();
    private final List<Jump> jumps = new ArrayList<>();
    private final Set<String> readEarly = new HashSet<>();
    private Set<String> assigned = new HashSet<>();

    AssignmentScanner(FieldFlow flow, TypeElement owner) {
        this.flow = flow;
        this.owner = owner;
    }

    FieldFlow.Effect of(List<? extends VariableTree> parameters, Tree body) {
        scan(parameters, null);
        scan(body, null);
        land(0, "return");
        return new FieldFlow.Effect(assigned, readEarly);
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        if (tree == null) {
            return null;
        }
        int scope = locals.size();
        follow(tree);
        switch (tree.getKind()) {
            case BLOCK, FOR_LOOP, ENHANCED_FOR_LOOP, LAMBDA_EXPRESSION, CATCH, TRY, SWITCH, SWITCH_EXPRESSION ->
                locals.subList(scope, locals.size()).clear();
            // The variable of a pattern outlives an if only when that tests for the opposite.
            case IF -> {
                if (!((IfTree) tree).getCondition().toString().startsWith("(!")) {
                    locals.subList(scope, locals.size()).clear();
                }
            }
            default -> {}
        }
        return null;
    }

    private void follow(Tree tree) {
        int pending = jumps.size();
        switch (tree) {
            case VariableTree variable -> {
                scan(variable.getInitializer(), null);
                locals.add(variable.getName().toString());
            }
            case AssignmentTree assignment when field(assignment.getVariable()).isPresent() -> {
                scan(assignment.getExpression(), null);
                if (assignment.getExpression().getKind() != Tree.Kind.NULL_LITERAL) {
                    assigned.add(field(assignment.getVariable()).orElseThrow());
                }
            }
            case IdentifierTree _,MemberSelectTree _ when field(tree).isPresent() ->
                apply(new FieldFlow.Effect(Set.of(), Set.of(field(tree).orElseThrow())));
            case MethodInvocationTree call -> call(call);
            case MemberReferenceTree _,LambdaExpressionTree _ -> perhaps(() -> run(tree));
            case AssertTree _ -> {
                perhaps(() -> tree.accept(this, null));
                jumps.subList(pending, jumps.size()).clear();
            }
            case ClassTree _ -> {}
            case IfTree choice -> either(choice.getCondition(), choice.getThenStatement(), choice.getElseStatement());
            case ConditionalExpressionTree choice ->
                either(choice.getCondition(), choice.getTrueExpression(), choice.getFalseExpression());
            case BinaryTree both when both.getKind().name().startsWith("CONDITIONAL") ->
                either(both.getLeftOperand(), both.getRightOperand(), null);
            case SwitchTree choice -> cases(choice.getExpression(), choice.getCases(), "break");
            case SwitchExpressionTree choice -> cases(choice.getExpression(), choice.getCases(), "yield");
            case WhileLoopTree loop -> loop(loop.getCondition(), loop.getStatement(), List.of());
            case ForLoopTree loop -> {
                scan(loop.getInitializer(), null);
                loop(loop.getCondition(), loop.getStatement(), loop.getUpdate());
            }
            case EnhancedForLoopTree loop -> {
                scan(loop.getExpression(), null);
                loop(loop.getVariable(), loop.getStatement(), List.of());
            }
            case DoWhileLoopTree loop -> {
                scan(loop.getStatement(), null);
                land(pending, "continue");
                loop(loop.getCondition(), null, List.of());
                land(pending, "break");
            }
            case LabeledStatementTree labeled -> {
                scan(labeled.getStatement(), null);
                land(pending, "break " + labeled.getLabel());
            }
            case TryTree attempt -> attempt(attempt);
            case BreakTree exit -> jump(tree, "break", exit.getLabel());
            case ContinueTree exit -> jump(tree, "continue", exit.getLabel());
            case ReturnTree _ -> jump(tree, "return", null);
            case YieldTree _ -> jump(tree, "yield", null);
            case ThrowTree _ -> jump(tree, "throw", null);
            default -> tree.accept(this, null);
        }
    }

    private Optional<String> field(Tree expression) {
        return (switch (expression) {
            case IdentifierTree name -> Optional.of(name.getName().toString()).filter(it -> !locals.contains(it));
            case MemberSelectTree select when select.getExpression().toString().matches("(\\w+\\.)?this|super") ->
                Optional.of(select.getIdentifier().toString());
            default -> Optional.<String>empty();
        }).filter(flow.state()::contains);
    }

    private void call(MethodInvocationTree call) {
        IntPredicate arguments = count -> count == call.getArguments().size();
        String receiver = "this";
        String name = call.getMethodSelect().toString();
        if (call.getMethodSelect() instanceof MemberSelectTree select) {
            scan(select.getExpression(), null);
            receiver = select.getExpression().toString();
            name = select.getIdentifier().toString();
        }
        if (name.equals("ifPresentOrElse") && arguments.test(2)) {
            Set<String> ifPresent = perhaps(() -> run(call.getArguments().getFirst()));
            run(call.getArguments().getLast());
            assigned.retainAll(ifPresent);
            return;
        }
        scan(call.getArguments(), null);
        if (name.equals("this") || name.equals("super")) {
            apply(flow.call(name.equals("this") ? owner : flow.superclass(owner), "<init>", arguments));
        } else if (receiver.equals("super")) {
            apply(flow.call(flow.superclass(owner), name, arguments));
        } else if (receiver.matches("this|(?s)(this\\.)?(set|with)[A-Z]\\w*\\(.*\\)")) { // setters may be chained
            apply(flow.callOnThis(owner, name, arguments));
        }
    }

    /** Follows a function that is sure to run. */
    private void run(Tree function) {
        int pending = jumps.size();
        int scope = locals.size();
        switch (function) {
            case MemberReferenceTree reference when reference.getQualifierExpression().toString().equals("this") ->
                apply(flow.callOnThis(owner, reference.getName().toString(), _ -> true));
            case MemberReferenceTree _,LambdaExpressionTree _ -> function.accept(this, null);
            default -> scan(function, null);
        }
        land(pending, "return");
        jumps.subList(pending, jumps.size()).clear();
        locals.subList(scope, locals.size()).clear();
    }

    private void apply(FieldFlow.Effect effect) {
        effect.readEarly().stream().filter(name -> !assigned.contains(name)).forEach(readEarly::add);
        assigned.addAll(effect.assigned());
    }

    /** Follows code that need not run, and returns what is assigned if it does. */
    private Set<String> perhaps(Runnable code) {
        Set<String> before = new HashSet<>(assigned);
        code.run();
        Set<String> after = assigned;
        assigned = before;
        return after;
    }

    private void either(Tree condition, Tree one, @Nullable Tree other) {
        scan(condition, null);
        Set<String> afterOne = perhaps(() -> scan(one, null));
        scan(other, null);
        assigned.retainAll(afterOne);
    }

    private void loop(@Nullable Tree condition, @Nullable Tree body, List<? extends Tree> update) {
        int pending = jumps.size();
        scan(condition, null);
        var _ = perhaps(() -> {
            scan(body, null);
            land(pending, "continue");
            scan(update, null);
        });
        Tree test = condition instanceof ParenthesizedTree inner ? inner.getExpression() : condition;
        if (test == null || test.toString().equals("true")) {
            assigned.addAll(flow.state());
        }
        land(pending, "break");
    }

    private void cases(Tree selector, List<? extends CaseTree> cases, String exit) {
        int pending = jumps.size();
        scan(selector, null);
        for (CaseTree each : cases) {
            Set<String> after = perhaps(() -> {
                each.getLabels()
                        .stream()
                        .filter(label -> !(label instanceof ConstantCaseLabelTree))
                        .forEach(label -> scan(label, null));
                scan(each.getGuard(), null);
                scan(each.getBody(), null);
                scan(each.getStatements(), null);
            });
            // A case that falls through has assigned no less than one that is entered directly.
            if (each.getBody() != null || each.equals(cases.getLast())) {
                jumps.add(new Jump(exit, after));
            }
        }
        if (exit.equals("yield") || isExhaustive(cases)) {
            assigned.addAll(flow.state());
        }
        land(pending, exit);
    }

    private boolean isExhaustive(List<? extends CaseTree> cases) {
        return cases.stream()
                .flatMap(each -> each.getLabels().stream())
                .anyMatch(label -> !(label instanceof ConstantCaseLabelTree))
                || flow.areAllConstants(cases.stream()
                        .flatMap(each -> each.getExpressions().stream())
                        .map(constant -> constant.toString().replaceFirst(".*\\.", ""))
                        .collect(Collectors.toSet()));
    }

    private void attempt(TryTree attempt) {
        int pending = jumps.size();
        Set<String> after = perhaps(() -> {
            scan(attempt.getResources(), null);
            scan(attempt.getBlock(), null);
        });
        for (CatchTree handler : attempt.getCatches()) {
            after.retainAll(perhaps(() -> scan(handler, null)));
        }
        List<Jump> leaving = List.copyOf(jumps.subList(pending, jumps.size()));
        BlockTree last = attempt.getFinallyBlock();
        // What the last block reads after an exception does not count, as that exception ends the birth.
        Set<String> entering = new HashSet<>(after);
        leaving.stream().filter(jump -> !jump.target.equals("throw")).forEach(it -> entering.retainAll(it.assigned));
        assigned = entering;
        scan(last, null);
        leaving.forEach(jump -> jump.assigned.addAll(assigned));
        assigned.addAll(after);
    }

    private void jump(Tree statement, String keyword, @Nullable Name label) {
        statement.accept(this, null);
        jumps.add(new Jump(label == null ? keyword : keyword + " " + label, assigned));
        assigned = new HashSet<>(flow.state());
    }

    /** Lets the jumps to a target that were made since a point meet the code that goes straight on. */
    private void land(int since, String target) {
        List<Jump> made = jumps.subList(since, jumps.size());
        made.stream().filter(jump -> jump.target.equals(target)).forEach(jump -> assigned.retainAll(jump.assigned));
        made.removeIf(jump -> jump.target.equals(target));
    }
}
