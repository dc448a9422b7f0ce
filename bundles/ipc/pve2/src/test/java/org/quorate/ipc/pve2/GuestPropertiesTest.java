package org.quorate.ipc.pve2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.view.ClusterView;

class GuestPropertiesTest {
    private final MemoryTree tree = new MemoryTree();

    private String read(long guest) throws Refusal {
        return GuestProperties.read(ClusterView.of(tree).guests(), guest, new LinkedHashSet<>(List.of("tags", "lock")));
    }

    @Test
    void returnsTheCurrentValuesOfTheListedGuests() throws Refusal {
        tree.texts().put("nodes/n1/qemu-server/100.conf", "\uFEFFtags: a\r\nlock: odd \r\n[old]\r\ntags: b\r\n");
        tree.texts().put("nodes/n2/openvz/99.conf", "lock: x\n");
        tree.texts().put("nodes/n2/lxc/101.conf", "lock:\n");
        tree.texts().put("nodes/n2.old/lxc/101.conf", "lock: stray\n");
        assertThat(read(0)).isEqualTo("{\n\"99\":{\"lock\":\"x\"},\n\"100\":{\"tags\":\"a\",\"lock\":\"odd\"}\n}\n");
        assertThat(read(101)).isEqualTo("{\n\n}\n");

        tree.texts().put("nodes/n2/lxc/101.conf", "lock: backup\n");
        assertThat(read(101)).contains("backup");
        tree.texts().remove("nodes/n2/lxc/101.conf");
        assertThatThrownBy(() -> read(101))
                .isInstanceOfSatisfying(
                        Refusal.class, e -> assertThat(e.errno()).isEqualTo(Refusal.ENOENT));
    }
}
