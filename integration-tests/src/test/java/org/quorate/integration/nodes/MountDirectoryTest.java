package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directory beneath the mount of a real node: never writable while the node runs, and removable afterwards. */
@Tag("system")
class MountDirectoryTest {
    private static final String MOUNT = "org.quorate.clusterfs.fuse";

    @TempDir
    Path folder;

    @Test
    void writesFailWhileTheMountIsMissingAndTheMountReturns() throws Exception {
        try (var node = LocalNode.start(folder, "n1")) {
            var file = Files.writeString(node.mount().resolve("kept"), "kept");

            node.shell("bundle:stop " + MOUNT);
            unmount(node);
            assertThatThrownBy(() -> Files.writeString(node.mount().resolve("stray"), "lost"))
                    .isInstanceOf(IOException.class);
            node.shell("bundle:start " + MOUNT);
            Await.until("the mount is back", () -> Files.exists(file));

            unmount(node);
            Await.until("the mount is back after umount", () -> Files.exists(file));
        }
        assertThat(folder.resolve("pve")).isEmptyDirectory();
        Files.delete(folder.resolve("pve"));
    }

    @Test
    void theDirectoryOfAKilledNodeCanBeRemoved() throws Exception {
        try (var node = LocalNode.start(folder, "n1")) {
            node.kill();
            unmount(node);
            Await.until("the directory is removed", () -> node.mount().toFile().delete());
        }
    }

    private static void unmount(LocalNode node) throws IOException, InterruptedException {
        new ProcessBuilder("umount", "--lazy", "--no-canonicalize", node.mount().toString())
                .start()
                .waitFor();
    }
}
