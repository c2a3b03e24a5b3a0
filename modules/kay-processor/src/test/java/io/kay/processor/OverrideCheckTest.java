package io.kay.processor;

import static io.kay.processor.CommentedFindings.assertAsCommented;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

import com.palantir.javapoet.ClassName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.internal.processor.source.Names;

/** A handler's parameters inherit kay's annotations, and an override that would lose another fails the build. */
class OverrideCheckTest {

    @TempDir private Path temp;

    @Test
    void aLostAnnotationIsAnErrorThatShowsIt() {
        assertAsCommented(new Compiler(temp), """
                interface Named { @io.kay.index.Index String getName(); @MaxLength(4) String getCode(); }
                interface Short { void rename(@MaxLength(4) String name); }
                interface Wide { void rename(@MaxLength(9) String name); }
                abstract class Base {
                    @Spawn public void open() {}
                    @Formerly("buy") public void order() {}
                    @Essential public void stop() {}
                }
                @ActorType class Cart extends Base implements Named, Short, Wide {
                    private String name = "";
                    @MaxLength(4) private String code = "";
                    @Override public void open() {}           // ERROR @Spawn of Base.open … write @Spawn here
                    @Override public void order() {}          // ERROR write @Formerly("buy") here
                    @SuppressWarnings("kay") @Override public void stop() {}
                    public String getName() { return name; }  // ERROR @Index of Named.getName … the field
                    public String getCode() { return code; }
                    public void rename(String name) {}        // ERROR Wide.rename(name) has another … @MaxLength(4)
                }
                """);
    }

    @Test
    void aParameterGetsTheNearestAnnotationsAlsoFromALibrary() throws IOException {
        Compiler.Outcome library = new Compiler(temp).compile(Map.of("p/Payable.java", """
                package p; import io.kay.annotation.*;
                public interface Payable {
                    void pay(@RequestId String id, @io.kay.hidden.Hidden @MaxLength(9) String card);
                }
                """));

        Compiler.Outcome outcome = assertAsCommented(new Compiler(temp).seeing(library), """
                interface Till extends Payable { @Override void pay(String id, @MaxLength(4) String card); }
                @ActorType class Cart implements Till {
                    @Hidden private String last = "";
                    @Override public void pay(String request, String number) { last = number; }
                }
                """);

        assertThat(outcome.generated(Names.plain(ClassName.get("p", "Cart")).canonicalName()))
                .containsPattern("record Pay\\(.*RequestId \\S+ request, .*Hidden \\S+MaxLength\\(4\\) \\S+ number\\)");
    }
}
