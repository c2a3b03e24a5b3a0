package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Resolves the names in the {@code @Formerly} of a message class to binary names, which files contain. */
final class FormerNames {

    private FormerNames() {}

    /** The names that a message may have had. Reports a text that is no name. */
    static List<String> of(TypeElement message, Mirrors mirrors, Diagnostics diagnostics) {
        List<String> names = new ArrayList<>();
        for (String written : mirrors.formerNames(message)) {
            if (SourceVersion.isName(written)) {
                names.addAll(resolve(written, ClassName.get(message)));
            } else {
                diagnostics.error(message, Names.display(message) + ": @Formerly(\"" + written + "\") is not the name"
                        + " of a class; write it like Expire, Cart.Expire or com.example.Cart.Expire");
            }
        }
        return names;
    }

    /**
     * The classes that a name may have meant. They are gone, so only the case of a letter tells a package from a class.
     * A name without a package is relative to each scope around the message, as in Java.
     */
    private static List<String> resolve(String written, ClassName message) {
        String[] parts = written.split("\\.", -1);
        StringBuilder binary = new StringBuilder(parts[0]);
        boolean inClass = false;
        for (int i = 1; i < parts.length; i++) {
            inClass |= Character.isUpperCase(parts[i - 1].codePointAt(0));
            binary.append(inClass ? '$' : '.').append(parts[i]);
        }
        if (binary.indexOf(".") >= 0) {
            return List.of(binary.toString());
        }
        List<String> names = new ArrayList<>();
        for (ClassName outer = message.enclosingClassName(); outer != null; outer = outer.enclosingClassName()) {
            names.add(outer.reflectionName().replace(Names.PLAIN, "") + "$" + binary);
        }
        names.add(message.packageName().isEmpty() ? binary.toString() : message.packageName() + "." + binary);
        return Collections.unmodifiableList(names);
    }
}
