package org.quorate.events.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.events.fixture.Log;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.QuarantinedNode;
import org.quorate.ring.RingId;
import org.quorate.ring.RingPhase;
import org.quorate.ring.RingStatus;

class TrackersTest {
    private final Log log = new Log("n1");
    private final MembershipTracker membership = new MembershipTracker(log::record, id -> "n" + id);
    private final LinkTracker links = new LinkTracker(log::record, id -> "n" + id);

    private void tally(long ring, boolean quorate, Integer... members) {
        var nodes = Stream.of(members)
                .map(id -> new QuorumStatus.Node(id, 1, "", ""))
                .toList();
        membership.observe(
                new QuorumStatus("", 1, new RingId(1, ring), quorate, 3, 3, nodes.size(), 2, Set.of(), nodes),
                ring * 1_000_000);
    }

    private void links(String transport, boolean first, boolean second) {
        var states = List.of(new LinkStatus(0, 2, "", first), new LinkStatus(1, 2, "", second));
        links.observe(
                new RingStatus(
                        1,
                        RingId.NONE,
                        List.of(),
                        RingPhase.OPERATIONAL,
                        Optional.of(transport),
                        states,
                        new TreeMap<>()),
                _ -> false,
                0);
    }

    @Test
    void aQuarantineIsRecordedOncePerCause() {
        var quarantines = new QuarantineTracker(log::record);
        for (var cause : List.of("unstable", "unstable", "slow")) {
            quarantines.observe(List.of(new QuarantinedNode(3, "n3", cause, Duration.ofSeconds(5), "sick", "fix")), 0);
        }
        quarantines.observe(List.of(), 0);
        quarantines.observe(List.of(), 0);
        assertThat(log.types()).containsExactly("member.quarantined", "member.quarantined", "member.released");
    }

    @Test
    void anAnnouncedDepartureIsNoLossAndCountsOnce() {
        tally(4, true, 1, 2, 3);
        membership.announced(3);
        tally(8, true, 1, 2);
        tally(12, true, 1, 2, 3);
        tally(16, true, 1, 2);
        assertThat(log.types())
                .filteredOn(type -> type.startsWith("member.l"))
                .containsExactly("member.left", "member.lost");
    }

    @Test
    void aChangeOfQuorumHasAMemberAsItsCauseOnlyIfTheRingChangedWithIt() {
        tally(4, true, 1, 2);
        tally(8, false, 1);
        assertThat(log.events.getLast().what().cause())
                .isEqualTo(log.events.get(log.events.size() - 2).id());
        tally(12, false, 1, 2);
        tally(12, true, 1, 2);
        assertThat(log.events.getLast().what().cause()).isEmpty();
        assertThat(log.events.getLast().what().number("duration_ms", -1)).isEqualTo(4);
    }

    @Test
    void linksAreReportedAfterTheyHaveWorkedAndWithTheNumberThatRemains() {
        links("knet", false, false);
        links("knet", true, true);
        links("knet", true, false);
        links("knet", false, true);
        links("knet", false, false);
        assertThat(log.events)
                .extracting(event -> event.type() + event.what().text("link") + " "
                        + event.what().text("remaining"))
                .containsExactly("link.down1 1", "link.up1 ", "link.down0 1", "link.down1 0");
    }

    @Test
    void unmonitoredLinksAreNotReported() {
        links("udpu", true, true);
        links("udpu", false, false);
        assertThat(log.events).isEmpty();
    }

    @Test
    void anUncleanEndIsFoundAndARebootIsClaimedOnlyIfBothBootsAreKnown() {
        assertThat(Lifecycle.crash(log.add("node.stopped"), "a", "b")).isEmpty();
        assertThat(Lifecycle.crash(log.add("events.paused"), "a", "b")).isEmpty();
        var last = log.add("node.stopping");
        assertThat(Stream.of("a", "b", "")
                        .map(boot ->
                                Lifecycle.crash(last, boot, "b").orElseThrow().text("rebooted")))
                .containsExactly("true", "false", "false");
    }
}
