package io.kay.internal.processor.read;

import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.model.BrowserModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reads by which component messages to pages replace each other, and reports one that does not exist. */
record LatestReader(Mirrors mirrors, Diagnostics diagnostics) {

    /** Empty if all messages count, or after reporting a mistake. */
    Optional<BrowserModel.Latest> read(TypeElement message, Shape.Composite shape) {
        return mirrors.annotation(message, Names.LATEST).flatMap(annotation -> read(message, shape, annotation));
    }

    private Optional<BrowserModel.Latest> read(TypeElement message, Shape.Composite shape,
            AnnotationMirror annotation) {
        Shape.Composite before = new Shape.Composite(shape.type(), shape.simpleName());
        Shape.Composite key = new Shape.Composite(shape.type(), shape.simpleName());
        AnnotationValue by = mirrors.value(annotation, "by");
        String name = (String) by.getValue();
        if (name.isEmpty()) {
            return Optional.of(new BrowserModel.Latest(before, key));
        }
        List<String> names = shape.components().stream().map(Shape.Component::name).toList();
        int index = names.indexOf(name);
        if (index < 0) {
            diagnostics.error(message, annotation, by, Names.display(message) + ": there is no component " + name
                    + " to tell messages apart; " + (names.isEmpty() ? "remove by"
                            : "name one of " + String.join(", ", names)));
            return Optional.empty();
        }
        before.components().addAll(shape.components().subList(0, index));
        key.components().add(shape.components().get(index));
        return Optional.of(new BrowserModel.Latest(before, key));
    }
}
