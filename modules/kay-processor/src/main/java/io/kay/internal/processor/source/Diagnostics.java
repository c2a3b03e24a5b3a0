package io.kay.internal.processor.source;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import javax.annotation.processing.Messager;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.tools.Diagnostic.Kind;

import org.jspecify.annotations.Nullable;

/**
 * Reports mistakes at the user's own elements, each once, and counts them, so that nothing is generated from what is
 * wrong. An inherited member may be looked at once for every type that inherits it: hence "once".
 */
public final class Diagnostics {

    private final Messager messager;
    private final UnaryOperator<Element> written;
    private final Set<Reported> reported = new HashSet<>();
    private int count;

    private record Reported(Element where, String text) {}

    /** Reports through a function that finds what the user has written for a generated element. */
    public Diagnostics(Messager messager, UnaryOperator<Element> written) {
        this.written = written;
        this.messager = messager;
    }

    /** Number of mistakes found, including repeated ones. */
    public int count() {
        return count;
    }

    /** Counts a mistake that is reported at another element or by the compiler itself. */
    public void alreadyReported() {
        count++;
    }

    /** Whether the answer of a question was refused. Advice on its handler would ask for that very type. */
    public boolean hasRefusedAnswer(MessageDeclaration question) {
        return reported.stream()
                .anyMatch(each -> each.where.equals(question.record()) && each.text.startsWith(question.answerPath()));
    }

    public void error(Element where, String text) {
        error(where, null, null, text);
    }

    /** Prints what was asked for. */
    public void note(Element where, String text) {
        messager.printMessage(Kind.NOTE, text, where);
    }

    /** Reports at a value inside an annotation, or as close to it as the compiler knows. */
    public void error(Element where, @Nullable AnnotationMirror annotation, @Nullable AnnotationValue value,
            String text) {
        count++;
        if (reported.add(new Reported(where, text))) {
            Element shown = written.apply(where);
            messager.printMessage(Kind.ERROR, text, shown, shown.equals(where) ? annotation : null,
                    shown.equals(where) ? value : null);
        }
    }
}
