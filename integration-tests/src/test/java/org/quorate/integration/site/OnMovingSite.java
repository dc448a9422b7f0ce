package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.quorate.integration.packages.Renumbering;

/** Starts a site for changes of addresses, with a firewall, fence devices and a writing VM under HA on n1. */
@SuppressWarnings("NullAway.Init")
abstract class OnMovingSite extends OnSite {
    static final Set<Integer> ALL = Set.of(1, 2, 3);

    /** Shorter than any restart. */
    static final Duration FENCE_DELAY = Duration.ofSeconds(2);

    static Renumbering addresses;
    static Guest guest;

    @BeforeAll
    static void startGuest() {
        addresses = new Renumbering((node, script) -> site.node(node).run(script), "vmbr0");
        guest = site.guest(100).storage("shared").startOn(site.node(1));
        site.enableFencing(FENCE_DELAY);
        site.node(1).run("""
                ha-manager add vm:100
                mkdir -p /etc/pve/firewall
                printf '[OPTIONS]\\nenable: 1\\n' >/etc/pve/firewall/cluster.fw""");
        for (var node : site.nodes()) {
            node.run("sed -i 's|^off)$|off) echo $plug >>/share/fenced|' /usr/sbin/fence_site; : >/share/fenced");
            node.run("grep /share/fenced /usr/sbin/fence_site; quorate settings set org.quorate.firewall enforce true");
        }
        site.nodes().forEach(node -> node.await("quorate firewall status", "State: +active.*Host: +filtered"));
        site.node(1).await("ha-manager status", "vm:100 \\(n1, started\\)");
    }

    @AfterEach
    void nothingWasFenced() {
        assertThat(site.share().resolve("fenced")).isEmptyFile();
    }

    void whileTheGuestWrites(Runnable action) {
        var process = "pgrep -f '^[^ ]*qemu-system'";
        var before = n1.run(process);
        action.run();
        assertThat(guest.awaitProgress().messages()).isEmpty();
        assertThat(n1.run(process)).isEqualTo(before);
    }
}
