package io.kay.versions;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

@Slow
@Promise(page = "docs/releases.md#roll-out",
        value = "Two versions understand each other, or their call fails without effect")
class VersionRunsTest {

    @Test
    void twoVersionsUnderstandEachOtherOrFailWithoutEffect(@TempDir Path classes) throws IOException {
        Release.compileBoth(classes);
        Seeds.of(VersionRunsTest.class, 1, 2).forEach(seed -> VersionRun.run(classes, seed));
    }
}
