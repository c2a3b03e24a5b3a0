package io.kay.internal.processor.source;

import java.util.Comparator;
import java.util.List;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;

/**
 * Lists the constants of an enum as they are declared. The first is what a field begins with, and queries sort by this
 * order.
 */
public final class DeclaredOrder {

    private DeclaredOrder() {}

    public static List<String> constants(TypeElement type) {
        return type.getEnclosedElements()
                .stream()
                .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT)
                .sorted(Comparator.comparingInt(DeclaredOrder::position))
                .map(constant -> constant.getSimpleName().toString())
                .toList();
    }

    /**
     * Eclipse's compiler lists the fields of a class file by name, and only its own model keeps their positions. An IDE
     * does not let a processor read that file. With other compilers all positions are 0, which keeps their order.
     */
    private static int position(Element constant) {
        if (!constant.getClass().getName().startsWith("org.eclipse.jdt.")) {
            return 0;
        }
        try {
            Object binding = constant.getClass().getField("_binding").get(constant);
            return binding.getClass().getField("id").getInt(binding);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Eclipse's compiler does not tell the order of the enum "
                    + constant.getEnclosingElement() + "; compile with javac", e);
        }
    }
}
