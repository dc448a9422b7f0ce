package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Interrupts the rename with kills and a power failure. */
@Tag("system")
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SiteRenameKillTest extends OnRenamedSite {
    private static final String RECORD = "/etc/pve/priv/plugin-state/node-rename";
    private static final String MOVING = "[ -e /etc/pve/nodes/$new/qemu-server/1000.conf ]";

    /** Kills the coordinator and the renamed node together, so the cluster also loses its quorum. */
    @Test
    @Order(1)
    void aKillAtAnyStepEndsInTheNewState() {
        var configured = "grep -q \"name: $new$\" /etc/pve/corosync.conf";
        // While HA is armed, it may fence a node that was killed.
        killAt("prepared", Duration.ofMinutes(5), n3, "[ -e %s/prepared ] || %s".formatted(RECORD, configured));
        killAt("committed", Duration.ofSeconds(2), n3, "[ -e %s/committed ]".formatted(RECORD));
        killAt("configured", Duration.ofSeconds(2), n3, configured);
        killAt("restarting", Duration.ofSeconds(2), n2, "grep -q $new /etc/hosts");
        killAt("moving", Duration.ofSeconds(2), n3, MOVING);
        killAt("ended", Duration.ofMinutes(5), n3, configured + " && [ ! -e %s/committed ]".formatted(RECORD));
    }

    private void killAt(String next, Duration fenceDelay, Node observer, String condition) {
        site.delayFencing(fenceDelay);
        var killers = List.of(n1, n2).stream()
                .map(node -> node.start("pid=$(systemctl show --value -p MainPID quorate)\n"
                        + "until [ -e /share/%s ]; do sleep 0.02; done; kill -9 $pid".formatted(next)))
                .toList();
        var trigger =
                observer.start("new=%s; until %s; do sleep 0.02; done; touch /share/$new".formatted(next, condition));
        var command = "quorate cluster rename " + name + " " + next;
        assertThat(n3.attempt(command).output()).contains("is now " + next);
        assertThat(trigger.finish().exitCode()).isZero();
        killers.forEach(killer -> assertThat(killer.finish().exitCode()).isZero());
        site.awaitHealthy();
        assertThat(n1.run(command)).contains("is now " + next);
        assertRenamed(next);
        assertUndisturbed();
    }

    @Test
    @Order(2)
    void aPowerFailureOfAllNodesEndsInTheNewState() {
        long written = guest.awaitProgress().writes();
        site.delayFencing(Duration.ofMinutes(5));
        var command = n3.start("quorate cluster rename " + name + " last");
        n1.run("new=last; until %s; do sleep 0.02; done".formatted(MOVING));
        site.nodes().forEach(Node::cutPower);
        var _ = command.finish();
        site.recover();
        assertThat(n1.run("quorate cluster rename " + name + " last")).contains("is now last");
        assertRenamed("last");
        var status = guest.awaitProgress();
        assertThat(status.found()).isGreaterThanOrEqualTo(written);
        assertThat(status.messages()).isEmpty();
        assertThat(List.of(n1, n3))
                .allMatch(node -> node.attempt("pgrep -f '[q]emu-system'").exitCode() == 1);
    }
}
