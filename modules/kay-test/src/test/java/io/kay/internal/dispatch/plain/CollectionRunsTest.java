package io.kay.internal.dispatch.plain;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

@Slow
class CollectionRunsTest {

    @Test
    void collectionsOfAnySizeBehaveAsThoseOfJavaUtil() {
        Seeds.of(CollectionRunsTest.class, 1, 2).forEach(CollectionRun::run);
    }
}
