package io.kay.internal.processor.model;

import java.util.List;
import java.util.Optional;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.source.MessageDeclaration;

/**
 * A record without mistakes, ready to get a codec.
 *
 * @param shape the record as bytes
 * @param answer the answer of a question as bytes
 * @param runsUserCode whether reading its components runs code of users
 * @param isPublic whether the whole world sees the record, and so its codec
 * @param browser what pages in browsers have to do with it, if anything
 * @param formerNames the binary names that the record may have had
 */
public record MessageModel(MessageDeclaration declaration, Shape.Composite shape, Optional<Shape> answer,
        boolean essential,
        boolean runsUserCode, boolean isPublic, Optional<BrowserModel> browser,
        Optional<RequestModel> request, List<String> formerNames) {

    public ClassName name() {
        return ClassName.get(declaration.record());
    }
}
