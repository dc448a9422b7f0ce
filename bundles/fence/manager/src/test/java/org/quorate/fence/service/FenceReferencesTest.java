package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.spi.rename.NodeRename;

class FenceReferencesTest {
    @Test
    void aDiskThatKnowsTheNameIsAnObstacleForItsNodesOnly() {
        var text = """
                device old fence_sbd devices=/dev/a
                device disk fence_sbd_native device=/dev/b
                device keys fence_scsi devices=/dev/c
                connect old node=n2 plug=n2
                connect keys node=n2 plug=n2
                connect disk node=n3 plug=n3
                """;
        assertThat(FenceReferences.agentsBoundToName(text, new NodeRename("n2", "new")))
                .containsExactly("fence_sbd", "fence_scsi");
        assertThat(FenceReferences.agentsBoundToName(text, new NodeRename("n3", "new")))
                .isEmpty();
    }

    @Test
    void onlyThePlugOfSbdIsAHostName() {
        var text = """
                device n2 fence_pve ip=n2
                connect n2 node=§ plug=n2 # node=n2
                device disk fence_sbd_native device=/dev/a
                connect disk plug="§" node='§'\r
                device dump fence_kdump
                connect dump node=§ nodename=§
                connect dump node=n20 nodename=n2-b
                """;
        assertThat(FenceReferences.renamed(text.replace("§", "n2"), new NodeRename("n2", "new")))
                .isEqualTo(text.replace("§", "new"));
    }
}
