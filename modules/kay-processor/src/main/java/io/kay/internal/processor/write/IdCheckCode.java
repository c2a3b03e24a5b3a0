package io.kay.internal.processor.write;

import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;

import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.BrowserValues;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Writes the checks of the ids in what a page sent. */
public final class IdCheckCode {

    private final Mirrors mirrors;
    private final boolean serverIds;

    /** @param serverIds whether an id for a type of pages may name an instance of the server */
    public IdCheckCode(Mirrors mirrors, boolean serverIds) {
        this.mirrors = mirrors;
        this.serverIds = serverIds;
    }

    /**
     * A statement that checks an id whose bytes are there.
     *
     * @param back bytes from its start to {@code at}
     */
    // ids.ofPage(block.getLong(at - 8), Watcher.class, "Watch.watcher");
    //
    // ids.ofServer(block.getLong(at - 16), Stall.class, "Line.about");
    CodeBlock check(Shape.Address address, String path, int back) {
        TypeElement type = BrowserValues.addressed(address, mirrors).orElseThrow();
        return CodeBlock.builder()
                .addStatement("ids.$L(block.getLong(at - $L), $T.class, $S)", method(type), back, ClassName.get(type),
                        path)
                .build();
    }

    private String method(TypeElement type) {
        if (!mirrors.has(type, Names.IN_BROWSER)) {
            return "ofServer";
        }
        return serverIds ? "ofPageOrServer" : "ofPage";
    }
}
