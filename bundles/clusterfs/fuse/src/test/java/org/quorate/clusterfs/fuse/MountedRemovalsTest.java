package org.quorate.clusterfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What programs see when another node removes or replaces an entry that they use. */
@Timeout(120)
@Tag("system")
class MountedRemovalsTest {
    @TempDir
    Path folder;

    /** Runs a script in the directory {@code d}, after a change that another node makes. */
    private static String inDirectory(Mounted mount, Runnable change, String script) throws IOException {
        var shell = mount.start("cd d && exec 3<f && echo ready && read line && " + script);
        var output = shell.inputReader();
        assertThat(output.readLine()).isEqualTo("ready");
        change.run();
        try (var input = shell.outputWriter()) {
            input.newLine();
        }
        return String.join("\n", output.lines().toList());
    }

    private static void create(Mounted mount, String content) {
        mount.tree.mkdir("d").join();
        mount.tree.put("d/f", content.getBytes(UTF_8)).join();
    }

    private static void remove(Mounted mount) {
        mount.tree.delete("d/f").join();
        mount.tree.delete("d").join();
    }

    @Test
    void everythingInAVanishedDirectoryIsMissing() throws Exception {
        try (var mount = new Mounted(folder)) {
            create(mount, "old");
            var output = inDirectory(mount, () -> remove(mount), "ls; stat x; touch y; mkdir z; touch - >&3");
            assertThat(output.lines()).hasSize(5).allMatch(line -> line.endsWith("No such file or directory"));
        }
    }

    @Test
    void aDirectoryThatWasCreatedAgainIsReadByItsPath() throws Exception {
        try (var mount = new Mounted(folder)) {
            create(mount, "old");
            Runnable change = () -> {
                remove(mount);
                create(mount, "new");
            };
            assertThat(inDirectory(mount, change, "ls; cat f - <&3")).isEqualTo("f\nnewold");
        }
    }

    @Test
    void aVanishedFileIsCreatedAgain() throws Exception {
        try (var mount = new Mounted(folder)) {
            for (int i = 0; i < 200; i++) {
                Files.writeString(mount.file("f"), "text");
                mount.tree.delete("f").join();
            }
            assertThat(mount.file("f")).doesNotExist();
        }
    }

    @Test
    void aFileThatIsReplacedAllTheTimeIsAlwaysReadable() throws Exception {
        try (var mount = new Mounted(folder)) {
            mount.tree.put("f", "text".getBytes(UTF_8)).join();
            var reading = new CompletableFuture<Void>();
            var writer = CompletableFuture.runAsync(() -> {
                while (!reading.isDone()) {
                    mount.tree.put("f", "text".getBytes(UTF_8)).join();
                }
            });
            try {
                for (int i = 0; i < 2000; i++) {
                    assertThat(Files.readString(mount.file("f"))).isEqualTo("text");
                }
            } finally {
                reading.complete(null);
                writer.join();
            }
        }
    }
}
