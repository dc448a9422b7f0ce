package org.quorate.clusterfs.nio;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.plugin.kit.MemoryTree;

/** Who watches a directory is told what anybody in the cluster changes in it. */
@Timeout(60)
class TreeWatcherTest {
    private final MemoryTree tree = new MemoryTree(InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000)));
    private final TreeEvents events = new TreeEvents();
    private final TreeFileSystem files = new TreeFileSystem(tree, events);
    private final Path directory = files.getPath("/d");
    private final WatchService watcher = files.newWatchService();
    private WatchKey key;

    TreeWatcherTest() {
        tree.setListener(events);
        tree.addLocalLink("local", "nodes/n1");
    }

    @BeforeEach
    void watch() throws IOException {
        Files.createDirectory(directory);
        Files.writeString(directory.resolve("old"), "text");
        key = directory.register(watcher, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
    }

    private static List<String> told(WatchKey key) {
        return key.pollEvents().stream()
                .map(event -> event.kind().name().substring("ENTRY_".length()) + " " + event.context())
                .sorted()
                .toList();
    }

    @Test
    void eachChangeIsToldOnceWhoeverMadeIt() throws Exception {
        assertThat(watcher.poll()).isNull();
        tree.create("d/new").join();
        assertThat(watcher.take()).isSameAs(key);
        assertThat(told(key)).containsExactly("CREATE new");
        assertThat(key.reset()).isTrue();
        assertThat(watcher.poll()).isNull();
        tree.write("d/new", 0, new byte[1]).join();
        tree.rename("d/old", "d/renamed").join();
        assertThat(told(watcher.take())).containsExactly("CREATE renamed", "DELETE old", "MODIFY new");
        key.reset();
        tree.put("d/new", new byte[5]).join();
        assertThat(told(watcher.take())).containsExactly("CREATE new");
    }

    @Test
    void whatHappensElsewhereOrIsNotAskedForIsNotTold() throws Exception {
        directory.register(watcher, ENTRY_DELETE);
        tree.create("d/new").join();
        tree.create("elsewhere").join();
        events.allChanged();
        assertThat(watcher.poll()).isNull();
        tree.delete("d/new").join();
        assertThat(told(watcher.take())).containsExactly("DELETE new");
    }

    @Test
    void whatHappensBeforeTheKeyIsGivenBackIsToldAfterwards() throws Exception {
        tree.create("d/one").join();
        assertThat(told(watcher.take())).containsExactly("CREATE one");
        tree.create("d/two").join();
        assertThat(watcher.poll()).isNull();
        key.reset();
        assertThat(told(watcher.take())).containsExactly("CREATE two");
    }

    @Test
    void aDirectoryThatWasRemovedIsWatchedNoMore() throws Exception {
        tree.delete("d/old").join();
        tree.delete("d").join();
        assertThat(watcher.take()).isSameAs(key);
        assertThat(told(key)).containsExactly("DELETE old");
        assertThat(key.reset()).isFalse();
    }

    @Test
    void whoWaitsIsWokenWhenTheWatchOrTheTreeEnds() throws Exception {
        var waiting = CompletableFuture.supplyAsync(() -> catchThrowable(watcher::take), Thread::startVirtualThread);
        watcher.close();
        assertThat(waiting.get()).isInstanceOf(ClosedWatchServiceException.class);
        var other = files.newWatchService();
        directory.register(other, ENTRY_CREATE);
        var waitingForTree =
                CompletableFuture.supplyAsync(() -> catchThrowable(other::take), Thread::startVirtualThread);
        files.end();
        assertThat(waitingForTree.get()).isInstanceOf(ClosedWatchServiceException.class);
        assertThatThrownBy(files::newWatchService).isInstanceOf(ClosedFileSystemException.class);
    }
}
