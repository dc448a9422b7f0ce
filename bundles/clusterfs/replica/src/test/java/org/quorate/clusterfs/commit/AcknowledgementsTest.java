package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.replica.Guarantee;

class AcknowledgementsTest {
    private final Acknowledgements<String> acknowledgements = new Acknowledgements<>();
    private final Acknowledgements.Pending<String> write = acknowledgements.applied("write", 7, Guarantee.STORED);

    @Test
    void aDurableChangeWaitsForTheMembers() {
        assertThat(acknowledgements.decide(true, 7).acknowledged()).isEmpty();
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(true, 7).acknowledged()).containsExactly("write");
        assertThat(acknowledgements.decide(true, 7).acknowledged()).isEmpty();
    }

    @Test
    void aReceivedChangeWaitsForTheDisks() {
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(true, 6).acknowledged()).isEmpty();
        assertThat(acknowledgements.oldest()).contains("write");
        assertThat(acknowledgements.decide(true, 8).acknowledged()).containsExactly("write");
    }

    @Test
    void aReleaseWaitsForTheMembersButNotForAnEarlierWrite() {
        var release = acknowledgements.applied("release", 8, Guarantee.RECEIVED);
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(true, 6).acknowledged()).isEmpty();
        acknowledgements.received(release);
        assertThat(acknowledgements.decide(true, 6).acknowledged()).containsExactly("release");
        assertThat(acknowledgements.oldest()).contains("write");
    }

    @Test
    void aChangeFailsWithoutQuorum() {
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(false, 0).inquorate()).containsExactly("write");
        assertThat(acknowledgements.decide(true, 7).acknowledged()).isEmpty();
    }

    @Test
    void anAbandonedChangeIsNeverAcknowledged() {
        assertThat(acknowledgements.abandon()).containsExactly("write");
        acknowledgements.received(write);
        assertThat(acknowledgements.decide(true, 7).acknowledged()).isEmpty();
    }

    @Test
    void aChangeThatTimedOutIsForgotten() {
        acknowledgements.applied("later", 8, Guarantee.STORED);
        acknowledgements.forget("write"::equals);
        assertThat(acknowledgements.oldest()).contains("later");
    }

    @Test
    void aRenewalWaitsForTheDisksIfAMemberLeavesFirst() {
        var renewal = acknowledgements.applied("renewal", 8, Guarantee.RECEIVED);
        acknowledgements.membersChanged();
        acknowledgements.received(write);
        acknowledgements.received(renewal);
        assertThat(acknowledgements.decide(true, 7).acknowledged()).containsExactly("write");
        assertThat(acknowledgements.decide(true, 8).acknowledged()).containsExactly("renewal");
    }
}
