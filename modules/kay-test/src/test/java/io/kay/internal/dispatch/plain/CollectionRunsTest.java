package io.kay.internal.dispatch.plain;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Tier;

@FromTier(Tier.CI)
class CollectionRunsTest {

    @Test
    void collectionsOfAnySizeBehaveAsThoseOfJavaUtil() {
        Seeds.of(CollectionRunsTest.class, 1, 2, 50).forEach(CollectionRun::run);
    }
}
