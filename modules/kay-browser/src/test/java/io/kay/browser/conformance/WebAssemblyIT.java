package io.kay.browser.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.browser.Chromium;
import io.kay.browser.ScriptsTest;
import io.kay.browser.TeaVm;
import io.kay.fixtures.Slow;

/** Runs the {@link Scenario} as TeaVM compiles it. */
@Slow
class WebAssemblyIT {

    /** The program prints its transcript. */
    private static final String SCRIPT = """
            import { start } from './webassembly.js';
            const lines = [];
            console.log = line => lines.push(line);
            start('actors.wasm', {}).catch(error => lines.push(String(error))).then(() => { window.result = lines; });
            """;

    @TempDir private Path temp;

    @Test
    void aPageInABrowserDoesWhatAServerDoes() throws Exception {
        Chromium.require();
        Path module = TeaVm.compile(ScenarioPage.class.getName(), temp.resolve("module"));

        assertThat(Chromium.result(module, SCRIPT, temp)).isEqualTo(ConformanceTest.expected());
    }

    /** For browsers without WebAssembly, should anybody need it. */
    @Test
    void soDoTheSameClassesAsJavaScript() throws Exception {
        assumeTrue(ScriptsTest.hasNode(), "node is not installed");
        Path script = TeaVm.compileToJavaScript(ScenarioPage.class.getName(), temp.resolve("script"));
        Process node = new ProcessBuilder("node", "--eval", "require('" + script + "').main([])")
                .redirectErrorStream(true)
                .start();

        assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .containsExactlyElementsOf(ConformanceTest.expected());
    }
}
