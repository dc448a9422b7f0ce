package org.quorate.config.readdress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.readdress.Samples.config;
import static org.quorate.config.readdress.Samples.edit;
import static org.quorate.config.readdress.Samples.list;
import static org.quorate.config.readdress.Samples.text;

import java.net.InetAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AddressEditTest {
    private static String report(String file, String list) {
        var report = new MoveReport();
        var _ = AddressEdit.of(config(file), list(list), report);
        return report.text();
    }

    @Test
    void onlyTheAddressesAndTheVersionChange() {
        var edit = edit(text(4), "n2 link0=10.0.0.2 link1=10.5.1.2");
        assertThat(edit.next().document().text()).isEqualTo(text(5).replace("10.0.1.2", "10.5.1.2"));
        assertThat(edit.links()).containsExactly(1);
    }

    @Test
    void aSecondEditChangesNothing() {
        var next = edit(text(4), "n1 management=fd00::1").next();
        assertThat(next.warnings()).isEqualTo(config(text(4)).warnings());
        assertThat(AddressEdit.management(next)).isEqualTo(Map.of("n1", InetAddress.ofLiteral("fd00::1")));
        assertThat(edit(next.document().text(), "n1 management=FD00:0::1").changes())
                .isFalse();
    }

    @Test
    void allChangesAndObstaclesAreListed() {
        assertThat(report(text(4), "n1 link0=10.5.0.1 management=10.0.1.2\nn4 link0=10.5.0.4\nqdevice=10.5.0.9"))
                .contains(
                        "change: corosync.conf: link 0 of n1: 10.0.0.1 -> 10.5.0.1",
                        "obstacle: n4 is not a node of this cluster; its nodes are n1, n2, n3",
                        "obstacle: the cluster has no QDevice",
                        "obstacle: n1 and n2 would both have 10.0.1.2");
        assertThat(report(text(4), "n1 link2=10.5.2.1")).contains("obstacle:", "give all nodes the same links");
    }

    @Test
    void aNodeWhoseIdIsItsAddressCannotMove() {
        var file = text(4).replaceAll("(nodeid|ring1_addr): .*\n", "")
                .replace("version: 2", "version: 2\ntransport: udpu");
        assertThat(report(file, "n1 link0=10.5.0.1")).contains("obstacle: n1 takes its name or ID from its address");
    }

    @Test
    void temporaryPortsAreRestored() {
        var before = config(
                text(4).replace("version: 2\n", "version: 2\ninterface {\nlinknumber: 1\nmcastport: 65535\n}\n"));
        var provisional = config(Provisional.withTemporaryPorts(before).text());
        assertThat(provisional.totem().options())
                .containsEntry("interface.0.mcastport", "5407")
                .containsEntry("interface.1.mcastport", "65533");
        assertThat(provisional.warnings()).hasSameSizeAs(before.warnings());

        var after = config(Provisional.completed(Provisional.offline(provisional.document()))
                .text());
        assertThat(Provisional.is(after.document())).isFalse();
        assertThat(after.configVersion()).isEqualTo(5);
        assertThat(after.totem().options())
                .doesNotContainKey("interface.0.mcastport")
                .containsEntry("interface.1.mcastport", "65535");
    }

    @Test
    void oldAddressesAndTheNetworksThatANodeLeavesAreFound() {
        var report = new MoveReport();
        Mentions.find(
                "file",
                "migration: secure,network=10.0.0.0/24\n10.0.0.0/8 10.0.0.11 110.0.0.1 # 10.0.0.1\nip=10.0.0.1:22 pw=secret",
                edit(text(4), "n1 link0=10.5.0.1").moves(),
                report);
        assertThat(report.text().lines())
                .containsExactly(
                        "warning: file:1: 10.0.0.0/24 no longer covers link 0 of n1; update the line if it should",
                        "warning: file:3: 10.0.0.1 no longer covers link 0 of n1; update the line if it should");
    }
}
