package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GuardTest {
    /** Else a listener that asks for a change could have it made while the one that it hears of is half told. */
    @Test
    void whoHasItDoesNotGetItAgainByTrying() {
        var guard = new Guard();
        try (var _ = guard.enter()) {
            assertThat(guard.tryEnter()).isNull();
        }
        try (var held = guard.tryEnter()) {
            assertThat(held).isNotNull();
        }
    }
}
