package org.quorate.clusterfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.fuse.kernel.MountException;

/** What inotify, on which the JDK's watch service stands, tells of the mount. */
@Timeout(120)
@Tag("system")
class MountedWatchTest {
    @TempDir
    Path folder;

    private Mounted mount;
    private WatchService watcher;

    @BeforeEach
    void mount() throws MountException, IOException {
        mount = new Mounted(folder);
        mount.tree.put("old", "text".getBytes(UTF_8)).join();
        assertThat(mount.file("old")).exists();
        watcher = FileSystems.getDefault().newWatchService();
        mount.path.register(watcher, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
    }

    @AfterEach
    void unmount() throws IOException {
        if (watcher != null) {
            watcher.close();
        }
        if (mount != null) {
            mount.close();
        }
    }

    /** All up to a file that is made for it: the kernel tells in order. */
    private List<String> told() throws IOException, InterruptedException {
        Files.createFile(mount.file("last"));
        var told = new ArrayList<String>();
        while (!told.contains("CREATE last")) {
            var key = watcher.take();
            key.pollEvents()
                    .forEach(event ->
                            told.add(event.kind().name().substring("ENTRY_".length()) + " " + event.context()));
            key.reset();
        }
        told.remove("CREATE last");
        return told;
    }

    @Test
    void whatIsDoneOnThisMountIsTold() throws Exception {
        Files.writeString(mount.file("new"), "text");
        Files.writeString(mount.file("old"), "other");
        mount.sh("mv new moved; rm old");
        assertThat(told())
                .containsSubsequence(
                        "CREATE new", "MODIFY new", "MODIFY old", "DELETE new", "CREATE moved", "DELETE old");
    }

    @Test
    void whatOtherNodesDoIsSeenAndNotTold() throws Exception {
        mount.tree.put("new", "text".getBytes(UTF_8)).join();
        mount.tree.write("old", 0, "longer text".getBytes(UTF_8)).join();
        Mounted.until(() -> mount.file("old").toFile().length() == 11);
        mount.tree.delete("old").join();
        Mounted.until(() -> Files.notExists(mount.file("old")));
        assertThat(mount.file("new")).exists();
        assertThat(told()).isEmpty();
    }
}
