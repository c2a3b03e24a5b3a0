package io.kay.internal.dispatch.plain;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

@Slow
@Promise(page = "docs/reference/state.md#what-an-access-costs",
        value = "Collections of all sizes behave as those of java.util")
class CollectionRunsTest {

    @Test
    void collectionsOfAnySizeBehaveAsThoseOfJavaUtil() {
        Seeds.of(CollectionRunsTest.class, 1, 2).forEach(CollectionRun::run);
    }
}
