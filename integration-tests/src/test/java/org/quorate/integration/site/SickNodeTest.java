package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.integration.site.Network.LINK0;
import static org.quorate.integration.site.Network.LINK1;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Makes n3 sick, and checks that n1 keeps writing and that the services of n1 and n2 keep running. */
@Tag("system")
class SickNodeTest {
    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private static Site site;

    @SuppressWarnings("NullAway.Init")
    private static Workload workload;

    private final Node n1 = site.node(1);
    private final Node n2 = site.node(2);
    private final Node n3 = site.node(3);

    @RegisterExtension
    final AfterTestExecutionCallback journals =
            context -> context.getExecutionException().ifPresent(_ -> site.printJournals());

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        site = Site.start(directory);
        workload = new Workload(site);
    }

    @AfterAll
    static void stop() throws IOException {
        workload.close();
    }

    @AfterEach
    void n3ReturnsAndNoServiceWasStopped() throws IOException {
        site.recover();
        assertThat(workload.stoppedServices()).isEmpty();
    }

    @Test
    void aNodeThatLosesLargePacketsIsQuarantinedAndNamed() throws IOException {
        n3.faults().dropAbove(300, LINK0, LINK1);

        var problem = "n3 is quarantined: large packets to or from it are lost";
        n2.await("quorate doctor", problem + ".*check the MTU");
        n1.awaitVotes(2);
        workload.awaitProgress();
        n3.await("pvecm explain || true", "^(?!.*pvecm expected)Not quorate.*" + problem);
        n1.await("quorate timeline --type member", "member.quarantined on n1: " + problem);

        n3.faults().heal();
        n1.awaitVotes(3);
        n1.await("quorate timeline --type member.released", "the quarantine of n3 has ended");
    }

    @Test
    void aNodeWithAFrozenDiskRejoinsAfterAPause() throws IOException {
        n3.faults().freezeFsync();
        n3.faults().limitCpu(0);
        n1.awaitVotes(2);
        n3.faults().removeCpuLimit();

        n1.await("pvecm status", "Nodes: +3\n");
        workload.awaitProgress();
    }

    @Test
    void aNodeWithAFrozenDiskWithdrawsWhenTheRingIdJumps() throws IOException {
        n3.faults().freezeFsync();
        n2.run("systemctl kill --signal KILL --kill-whom main quorate");

        n1.await("quorate doctor", "n3 is quarantined: its disk does not store the ring id in time");
        n1.awaitVotes(2);
        workload.awaitProgress();
    }

    @Test
    void aNodeWithNarrowPortsIsQuarantined() throws IOException {
        n3.faults().limitBandwidth(800, LINK0, LINK1);

        n1.await("quorate doctor", "n3 is quarantined: it does not keep up");
        n1.awaitVotes(2);
        workload.awaitProgress();
    }
}
