package io.kay.internal.processor.read;

import java.util.List;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Checks the declaration of a handler, apart from the recipient of its message. */
final class HandlerCheck {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final CommonChecks checks;

    HandlerCheck(Mirrors mirrors, Diagnostics diagnostics) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.checks = new CommonChecks(mirrors, diagnostics);
    }

    /** Whether generated code can call the method with one message; if not, says why. */
    boolean check(ExecutableElement method, TypeElement type, Element where) {
        int before = diagnostics.count();
        String path = Members.path(method);
        if (mirrors.has(method, Names.RECEIVE) && mirrors.has(method, Names.SPAWN)) {
            diagnostics.error(where, path + ": a handler cannot have both @Spawn and @Receive; remove one of them");
        }
        checkCallable(method, type, where);
        checkParameters(method, path, where);
        return diagnostics.count() == before;
    }

    /** Reports why generated code cannot call the handler of a message or an alarm, whatever its parameters are. */
    void checkCallable(ExecutableElement method, TypeElement type, Element where) {
        String path = Members.path(method);
        Set<Modifier> modifiers = method.getModifiers();
        if (modifiers.contains(Modifier.PRIVATE)) {
            diagnostics.error(where, path + ": a handler cannot be private; remove private");
        } else if (!isInherited(method, type)) {
            diagnostics.error(where, path + ": " + Names.display(type)
                    + " in another package does not inherit this handler; make it protected or public");
        }
        if (modifiers.contains(Modifier.STATIC)) {
            diagnostics.error(where, path + ": a handler cannot be static; remove static");
        }
        if (modifiers.contains(Modifier.ABSTRACT)) {
            diagnostics.error(where, path + ": a handler cannot be abstract; give it a body or remove the annotation");
        }
        checks.throwsNothingChecked(method, "a handler", where, path);
    }

    private boolean isInherited(ExecutableElement method, TypeElement type) {
        Set<Modifier> modifiers = method.getModifiers();
        return modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.PROTECTED)
                || mirrors.packageOf(method).equals(mirrors.packageOf(type));
    }

    private void checkParameters(ExecutableElement method, String path, Element where) {
        List<? extends VariableElement> parameters = method.getParameters();
        if (parameters.stream().skip(1).anyMatch(this::isHandle)) {
            if (!takesHandle(method) || parameters.size() > 3
                    || (parameters.size() == 3 && !mirrors.is(parameters.getLast().asType(), Names.WORLD))) {
                diagnostics.error(where, path + ": these are not the parameters of a handler that answers later;"
                        + " declare the question, then Answer, then World if needed");
            }
        } else if (parameters.isEmpty() || parameters.size() > 2) {
            diagnostics.error(where, path + ": a handler has one or two parameters, not " + parameters.size()
                    + "; declare the message, then World if needed");
        } else if (parameters.size() == 2 && !mirrors.is(parameters.get(1).asType(), Names.WORLD)) {
            diagnostics.error(where, path + ": the second parameter of a handler must be World, not "
                    + mirrors.display(parameters.get(1).asType()) + "; replace or remove it");
        }
    }

    /** Whether its second parameter is an {@code Answer}. */
    boolean takesHandle(ExecutableElement method) {
        return method.getParameters().size() > 1 && isHandle(method.getParameters().get(1));
    }

    private boolean isHandle(VariableElement parameter) {
        return mirrors.is(parameter.asType(), JdkValue.ANSWER.type());
    }

    /** Whether a handler that takes an {@code Answer} fits its message; if not, says why. */
    boolean checkHandle(ExecutableType signature, MessageDeclaration message, Element where, String path) {
        if (message.kind() != MessageKind.QUESTION) {
            diagnostics.error(where, path + ": " + message.name() + " is a " + message.kind().word()
                    + " and has no answer; remove the Answer, or declare a Question");
            return false;
        }
        DeclaredType handle = (DeclaredType) signature.getParameterTypes().get(1);
        TypeMirror answer = message.answer().orElse(null);
        if (answer != null && !diagnostics.hasRefusedAnswer(message)
                && handle.getTypeArguments().stream().noneMatch(it -> mirrors.types().isSameType(it, answer))) {
            diagnostics.error(where, path + ": " + mirrors.display(handle) + " cannot answer " + message.name()
                    + "; declare: Answer<" + mirrors.display(answer) + ">");
            return false;
        }
        TypeMirror returned = signature.getReturnType();
        return returned.getKind() == TypeKind.VOID || mirrors.is(returned, Names.FATE)
                || wrongReturn(returned, message, "void or Fate if it takes an Answer", where, path);
    }

    /** Whether the return type is what the message asks for; if not, says so. */
    boolean checkReturn(TypeMirror returned, MessageDeclaration message, Element where, String path) {
        if (message.answersNothing()) {
            return returned.getKind() == TypeKind.VOID || wrongReturn(returned, message, "void", where, path);
        }
        return switch (message.kind()) {
            case SPAWNING -> returned.getKind() == TypeKind.VOID
                    || wrongReturn(returned, message, "void", where, path);
            case MESSAGE -> returned.getKind() == TypeKind.VOID || mirrors.is(returned, Names.FATE)
                    || wrongReturn(returned, message, "void or Fate", where, path);
            case QUESTION -> message.answer().isEmpty() || answers(returned, message.answer().get())
                    || diagnostics.hasRefusedAnswer(message)
                    || wrongReturn(returned, message, mirrors.display(mirrors.unboxed(message.answer().get())), where,
                            path);
        };
    }

    private boolean answers(TypeMirror returned, TypeMirror answer) {
        return returned.getKind() != TypeKind.VOID && mirrors.types().isAssignable(returned, answer);
    }

    private boolean wrongReturn(TypeMirror returned, MessageDeclaration message, String expected, Element where,
            String path) {
        if (returned.getKind() != TypeKind.ERROR) {
            diagnostics.error(where, path + ": the handler of " + message.kind().word() + " " + message.name()
                    + " must return " + expected + ", not " + mirrors.display(returned));
        }
        return false;
    }
}
