package io.kay.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** The smallest page in a browser, without a server. */
@Slow
class SmallPageIT {

    /** Connects as {@code java.js} does, and takes turns until no handler is interrupted any more. */
    private static final String SCRIPT = """
            import { start } from './webassembly.js';
            const hello = new BigInt64Array([8192n, 0n, 0n]);
            const texts = ['', '', '', ''];
            const failures = [];
            const imports = {
                word: index => hello[index], put() {}, send() {}, now: () => performance.now(),
                text(kind, character) {
                    if (character >= 0) {
                        texts[kind] += String.fromCharCode(character);
                    } else if (kind === 3) {
                        failures.push(texts.join(' ').trim());
                        texts.fill('');
                    }
                },
            };
            start('actors.wasm', imports).then(module => {
                module.connected(20);
                for (let interrupted = true; interrupted;) {
                    interrupted = false;
                    try {
                        module.turn();
                    } catch (trap) {
                        interrupted = true;
                    }
                }
            }).catch(error => failures.push(String(error))).then(() => { window.result = failures; });
            """;

    @TempDir private Path temp;

    /** Without questions, too: see {@link WebAssemblyPage}. */
    @Test
    void handlersThatAreInterruptedChangeNothingAndTheOthersContinue() throws Exception {
        Chromium.require();
        Path module = TeaVm.compile(SmallPage.class.getName(), temp.resolve("module"));

        List<?> failures = Chromium.result(module, SCRIPT, temp);

        assertThat(failures).hasSize(6).last().asString().endsWith("clicks: 4");
        assertThat(failures.subList(0, 5)).allMatch(failure -> failure.toString().contains("interrupted"));
    }
}
