package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;
import static org.quorate.integration.site.Network.MANAGEMENT;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests two nodes with a QDevice. Add a case here, or implement an interface with the cases of a subject. */
@Tag("system")
@Tag("safety")
class TwoNodeSiteTest extends OnTwoNodeSite implements ActivePartitionCases, CloneCases, SickHalfCases {
    @Test
    void theNodesContinueWithoutTheQnetdHost() {
        assertThat(qnetd.run("corosync-qnetd-tool -l")).contains("Cluster \"site\"", "Node ID 1", "Node ID 2");

        qnetd.faults().cut(MANAGEMENT);
        n1.awaitVotes(2);
        n2.awaitVotes(2);
        n2.run("echo written >/etc/pve/without-qnetd");
        qnetd.cutPower();
    }

    @Test
    void theSurvivorFencesItsPeerAndRecoversItsGuest() {
        site.enableFencing(Duration.ofSeconds(5));
        var guest = site.guest(100).storage("shared").startOn(n2);
        n1.run("ha-manager add vm:100");
        n1.await("ha-manager status", "vm:100 \\(n2, started\\)");
        var before = guest.awaitProgress();

        n2.faults().cut(LINK0, LINK1, MANAGEMENT);
        n1.await("qm status 100", "running");
        assertThat(n2.isOn()).isFalse();
        var after = guest.awaitProgress();
        assertThat(after.messages()).isEmpty();
        assertThat(after.found()).isGreaterThanOrEqualTo(before.writes());

        n1.run("ha-manager remove vm:100; qm stop 100; qm destroy 100; rm /etc/pve/ha/fence.cfg");
    }
}
