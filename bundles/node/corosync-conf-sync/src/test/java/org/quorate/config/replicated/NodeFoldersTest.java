package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.plugin.kit.MemoryTree;

class NodeFoldersTest {
    private final MemoryTree tree = new MemoryTree();
    private final NodeFolders folders = new NodeFolders(tree);

    @Test
    void whatIsOfNoUseWithoutTheNodeGoesWithIt() throws Exception {
        folders.make("n3");
        List.of("nodes/n3/pve-ssl.key", "nodes/n3/pveproxy-ssl.pem", "nodes/n3/ssh_known_hosts")
                .forEach(path -> tree.create(path).join());
        assertThat(folders.remove("n3")).isTrue();
        assertThat(tree.paths()).containsOnly("nodes");
        assertThat(folders.remove("n3")).as("once more").isTrue();
    }

    @Test
    void whatPeopleHavePutThereStays() throws Exception {
        folders.make("n3");
        List.of("nodes/n3/qemu-server/100.conf", "nodes/n3/notes.txt", "nodes/n3/pve-ssl.pem")
                .forEach(path -> tree.create(path).join());
        assertThat(folders.remove("n3")).isFalse();
        assertThat(tree.paths())
                .containsOnly(
                        "nodes",
                        "nodes/n3",
                        "nodes/n3/qemu-server",
                        "nodes/n3/qemu-server/100.conf",
                        "nodes/n3/notes.txt");
    }
}
