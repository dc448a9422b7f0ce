package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Interrupts the later steps of a rename with kills and a power failure. */
@Tag("system")
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SiteRenameLateKillTest extends OnRenamedSite {
    private static final String MOVING = "[ -e /etc/pve/nodes/$new/qemu-server/1000.conf ]";

    @Test
    @Order(1)
    void aKillAtAnyStepEndsInTheNewState() {
        killAt("restarting", Duration.ofSeconds(2), n2, "grep -q $new /etc/hosts");
        killAt("moving", Duration.ofSeconds(2), n3, MOVING);
        // HA is armed again, so this kill is an ordinary failure, which it fences after the configured delay.
        killAt("ended", Duration.ofMinutes(5), n3, CONFIGURED + " && [ ! -e %s/committed ]".formatted(RECORD));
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
