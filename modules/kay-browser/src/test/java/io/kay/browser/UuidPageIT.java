package io.kay.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

@Slow
class UuidPageIT {

    /** Connects as {@code java.js} does, with known numbers in the place of random ones. */
    private static final String SCRIPT = """
            import { start } from './webassembly.js';
            const hello = new BigInt64Array([8192n, 0n, 0n]);
            const numbers = [-1n, -1n, 0x0123456789ABCDEFn, 4n];
            const lines = [];
            console.log = line => lines.push(line);
            const imports = {
                word: index => hello[index], put() {}, send() {}, now: () => performance.now(), text() {},
                random: () => numbers.shift(),
            };
            start('actors.wasm', imports).then(module => {
                module.connected(20);
                module.turn();
            }).catch(error => lines.push(String(error))).then(() => { window.result = lines; });
            """;

    @TempDir private Path temp;

    @Test
    void aPageMakesUuidsOfVersion4FromTheBrowsersRandomNumbers() throws Exception {
        Chromium.require();
        Path module = TeaVm.compile(UuidPage.class.getName(), temp.resolve("module"));

        assertThat(Chromium.result(module, SCRIPT, temp))
                .isEqualTo(List.of("ffffffff-ffff-4fff-bfff-ffffffffffff 01234567-89ab-4def-8000-000000000001"));
    }
}
