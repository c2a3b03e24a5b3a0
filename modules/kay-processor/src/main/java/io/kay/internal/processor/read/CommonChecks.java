package io.kay.internal.processor.read;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Checks that several readers make, so that one mistake has one text. */
record CommonChecks(Mirrors mirrors, Diagnostics diagnostics) {

    /**
     * Refuses type parameters.
     *
     * @param what what the type is: {@code a message}
     * @param instead what to declare for each type argument
     */
    void notGeneric(TypeElement type, String what, String instead) {
        if (!type.getTypeParameters().isEmpty()) {
            diagnostics.error(type, Names.display(type) + ": " + what + " cannot be generic; declare " + instead
                    + " for each type it is used with");
        }
    }

    /** Refuses a private class, and one inside a private class: generated code must see it. */
    void notPrivate(TypeElement type, String what) {
        if (mirrors.isPrivate(type)) {
            diagnostics.error(type, Names.display(type) + ": " + what
                    + " cannot be private, because generated code uses it; remove private");
        }
    }

    /** Refuses checked exceptions: generated code calls the method or constructor and catches nothing. */
    void throwsNothingChecked(ExecutableElement method, String what, Element where, String path) {
        for (TypeMirror thrown : method.getThrownTypes()) {
            if (mirrors.isChecked(thrown)) {
                diagnostics.error(where, path + ": " + what + " cannot throw the checked " + mirrors.display(thrown)
                        + "; catch it or wrap it in an unchecked exception");
            }
        }
    }

    /** Whether generated code in a package can name a class; if not, says so. */
    boolean visible(TypeElement type, PackageElement from, Element where, String path) {
        if (mirrors.visible(type, from)) {
            return true;
        }
        diagnostics.error(where, path + ": generated code in package " + from.getQualifiedName() + " cannot see "
                + Names.display(type) + "; make it public");
        return false;
    }
}
