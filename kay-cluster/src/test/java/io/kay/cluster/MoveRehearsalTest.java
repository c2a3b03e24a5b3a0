package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MoveRehearsalTest {

    /** Nothing else would tell of a failure. */
    @Test
    void anEmptyDomainIsSavedAndResumed() {
        assertThat(MoveRehearsal.run()).isTrue();
    }
}
