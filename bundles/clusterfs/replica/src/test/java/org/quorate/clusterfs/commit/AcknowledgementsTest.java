package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AcknowledgementsTest {
    private final Acknowledgements<String> acknowledgements = new Acknowledgements<>();
    private final Acknowledgements.Pending<String> write = acknowledgements.applied("write");

    @Test
    void aStoredChangeWaitsForTheMembers() {
        assertThat(acknowledgements.stored(write)).isFalse();
        assertThat(acknowledgements.decide(true).acknowledged()).isEmpty();
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(true).acknowledged()).containsExactly("write");
        assertThat(acknowledgements.decide(true).acknowledged()).isEmpty();
    }

    @Test
    void aReplicatedChangeWaitsForTheDisk() {
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(true).acknowledged()).isEmpty();
        assertThat(acknowledgements.oldestUnreplicated()).isEmpty();
        assertThat(acknowledgements.stored(write)).isTrue();
    }

    @Test
    void aChangeFailsWithoutQuorum() {
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(false).inquorate()).containsExactly("write");
        assertThat(acknowledgements.stored(write)).isFalse();
    }

    @Test
    void anAbandonedChangeIsNeverAcknowledged() {
        assertThat(acknowledgements.abandon()).containsExactly("write");
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(true).acknowledged()).isEmpty();
        assertThat(acknowledgements.stored(write)).isFalse();
    }
}
