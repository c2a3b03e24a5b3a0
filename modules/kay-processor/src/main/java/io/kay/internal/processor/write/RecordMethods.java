package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;

import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/**
 * Writes the private methods of a codec, up to four for each record that is read and written along the cursor:
 * {@code nextPosition}, {@code putPosition}, {@code boundPosition} and {@code verifyPosition}. Methods rather than
 * inlined code, because a record may hold a list of itself.
 */
public final class RecordMethods {

    private final EnumConstants enums;
    private final Optional<IdCheckCode> ids;
    private final NameAllocator recordNames = new NameAllocator();
    private final Map<String, String> suffixes = new HashMap<>();
    private final Set<String> written = new HashSet<>();
    private final List<MethodSpec> methods = new ArrayList<>();

    public RecordMethods(EnumConstants enums) {
        this(enums, Optional.empty());
    }

    /** @param ids checks the ids in what other processes send, if there is one */
    public RecordMethods(EnumConstants enums, Optional<IdCheckCode> ids) {
        this.enums = enums;
        this.ids = ids;
    }

    /** The methods for all records that were mentioned. */
    public List<MethodSpec> methods() {
        return methods;
    }

    /** An expression that reads a record at the cursor. */
    // nextItem(block)
    //
    // private static Basket.Item nextItem(Block block) {
    //     return new Basket.Item(block.nextString(), block.nextInt());
    // }
    CodeBlock next(Shape.Composite composite) {
        String name = "next" + suffix(composite);
        write(name, method -> {
            method.returns(composite.type()).addParameter(Names.BLOCK, "block");
            CodeBlock.Builder code = CodeBlock.builder();
            CodeBlock result = cursorCode(code).nextComponents(composite);
            method.addCode(code.build()).addStatement("return $L", result);
        });
        return CodeBlock.of("$L(block)", name);
    }

    /** A call that writes a record that is not null at the cursor. */
    // putItem(block, present(message.item(), "Put.item"))
    //
    // private static void putItem(Block block, Basket.Item value) {
    //     block.putString(present(value.name(), "Item.name"));
    //     block.putInt(value.pieces());
    // }
    CodeBlock put(Shape.Composite composite, CodeBlock value) {
        String name = "put" + suffix(composite);
        write(name, method -> {
            method.addParameter(Names.BLOCK, "block").addParameter(composite.type(), "value");
            CodeBlock.Builder code = CodeBlock.builder();
            cursorCode(code).putComponents(composite, "value");
            method.addCode(code.build());
        });
        return CodeBlock.of("$L(block, $L)", name, value);
    }

    /**
     * An expression for the bytes of a record that is not null. Each value is measured before it is written, so this is
     * the one place that limits its nesting.
     *
     * @param depth as in {@link #verify}
     */
    // boundItem(present(message.item(), "Put.item"))
    //
    // Nesting.ofObject(depth, "Address");
    //
    // private static int boundItem(Basket.Item value) {
    //     int bound = 4;
    //     bound = Block.boundSum(bound, Block.stringBound(present(value.name(), "Item.name")));
    //     return bound;
    // }
    CodeBlock bound(Shape.Composite composite, CodeBlock value, String depth) {
        String name = "bound" + suffix(composite);
        boolean recursive = composite.isRecursive();
        write(name, method -> {
            method.returns(int.class).addParameter(composite.type(), "value");
            CodeBlock.Builder code = CodeBlock.builder();
            if (recursive) {
                method.addParameter(int.class, "depth");
                code.addStatement("$T.$L(depth, $S)", Names.MESSAGE_CODEC.peerClass("Nesting"),
                        composite.isMutable() ? "ofObject" : "ofRecord", composite.simpleName());
            }
            cursorCode(code, recursive ? "depth + 1" : "1").boundComponents(composite, "value");
            method.addCode(code.build()).addStatement("return bound");
        });
        return CodeBlock.of("$L($L$L)", name, value, recursive ? ", " + depth : "");
    }

    /**
     * An expression that checks a record and is the offset after it.
     *
     * @param depth an expression for how deeply the record is nested; only a recursive one is told
     */
    // verifyItem(block, at, end)
    //
    // verifyTree(block, at, end, depth + 1)
    //
    // verifyLine(block, at, end, ids)
    //
    // private static int verifyItem(Block block, int at, int end) {
    //     at = BlockCheck.text(block, at, end, "Item.name");
    //     at = BlockCheck.bytes(at, end, 4, "Item.pieces");
    //     return at;
    // }
    CodeBlock verify(Shape.Composite composite, String depth) {
        String name = "verify" + suffix(composite);
        boolean recursive = composite.isRecursive();
        write(name, method -> {
            method.returns(int.class)
                    .addParameter(Names.BLOCK, "block")
                    .addParameter(int.class, "at")
                    .addParameter(int.class, "end");
            ids.ifPresent(_ -> method.addParameter(Names.BROWSER_IDS, "ids"));
            CodeBlock.Builder code = CodeBlock.builder();
            if (recursive) {
                method.addParameter(int.class, "depth");
                code.addStatement("$T.depth(depth, $S)", Names.BLOCK_CHECK, composite.simpleName());
            }
            new CheckCode(code, this, enums, ids, recursive ? "depth + 1" : "1").components(composite);
            method.addCode(code.build()).addStatement("return at");
        });
        return CodeBlock.of("$L(block, at, end$L$L)", name, ids.isPresent() ? ", ids" : "",
                recursive ? ", " + depth : "");
    }

    /** For a method of the codec that checks a value: its parameters are {@code block}, {@code at} and {@code end}. */
    public CheckCode checkCode(CodeBlock.Builder code) {
        return new CheckCode(code, this, enums, ids, "1");
    }

    /** For a method of the codec whose parameters are called as those of {@code MessageCodec}. */
    CursorCode cursorCode(CodeBlock.Builder code) {
        return cursorCode(code, "1");
    }

    /** @param depth an expression for the depth of a recursive record that the method measures */
    CursorCode cursorCode(CodeBlock.Builder code, String depth) {
        NameAllocator names = new NameAllocator();
        List.of("block", "offset", "value", "message", "answer", "bound").forEach(names::newName);
        if (depth.startsWith("depth")) {
            var _ = names.newName("depth");
        }
        return new CursorCode(code, names, this, enums, depth);
    }

    private String suffix(Shape.Composite composite) {
        return suffixes.computeIfAbsent(Schemas.identity(composite), _ -> recordNames.newName(composite.simpleName()));
    }

    // private static Basket.Item nextItem(Block block) { … }
    private void write(String name, Consumer<MethodSpec.Builder> body) {
        if (written.add(name)) {
            MethodSpec.Builder method = MethodSpec.methodBuilder(name)
                    .addModifiers(Modifier.PRIVATE, Modifier.STATIC);
            int position = methods.size();
            body.accept(method);
            methods.add(position, method.build());
        }
    }
}
