package io.kay.internal.processor.write.page;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

import io.kay.internal.processor.model.BrowserModel;
import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Makes one number of all by which a page and a server must agree about a message. */
final class BrowserHash {

    private BrowserHash() {}

    /** The first eight bytes of the SHA-256 of the class name, the kind, the components and the answer. */
    static long of(Mirrors mirrors, MessageModel message, BrowserModel browser) {
        MessageDeclaration declaration = message.declaration();
        return of(Names.stored(declaration.record()) + " " + declaration.kind() + " "
                + Schemas.of(browser.sent()) + message.answer().map(answer -> " " + Schemas.of(answer)).orElse(""));
    }

    private static long of(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(hash).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }
}
