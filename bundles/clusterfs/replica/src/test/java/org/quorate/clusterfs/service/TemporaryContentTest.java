package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;
import static org.quorate.clusterfs.service.TestNode.error;

import java.nio.file.Files;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.tree.TreeError;

/** Content under a temporary name is stored by its rename or an fsync. If it is lost before, the file never gets its final name. */
@Timeout(300)
class TemporaryContentTest {
    private static final String TEMPORARY = "a.cfg.tmp.4711";

    @AutoClose
    private final TestNodes nodes = new TestNodes(new FakeGroups());

    private final TestNode node = nodes.start(1);

    @BeforeEach
    void storeTheOldFile() throws Exception {
        done(node.tree.put("a.cfg", bytes("old")));
        done(node.tree.create(TEMPORARY));
    }

    /** Acknowledges a write while the store commits nothing, and starts a process with the files that a SIGKILL leaves. */
    private TestNode crashAfterWriting(String piece) throws Exception {
        var files = new FakeStore();
        node.store.hold();
        try {
            done(node.tree.write(TEMPORARY, node.tree.entry(TEMPORARY).size(), bytes(piece)));
            files.rows.putAll(node.store.rows);
            Files.createDirectories(files.state);
            try (var state = Files.list(node.store.state)) {
                for (var file : state.toList()) {
                    Files.copy(file, files.state.resolve(file.getFileName()));
                }
            }
        } finally {
            node.store.release();
        }
        node.close();
        return nodes.load(1, files).quorate(true).join();
    }

    @Test
    void fsyncAndRenameWaitForTheStore() throws Exception {
        node.store.hold();
        done(node.tree.write(TEMPORARY, 0, bytes("new")));
        var synced = node.tree.fsync(TEMPORARY);
        var renamed = node.tree.rename(TEMPORARY, "a.cfg");
        node.until(applied -> !applied.has(TEMPORARY));
        assertThat(synced).isNotDone();
        assertThat(renamed).isNotDone();
        node.store.release();
        done(synced);
        done(renamed);
        assertThat(node.store.load()).anyMatch(row -> Arrays.equals(row.data(), bytes("new")));
    }

    @Test
    void aFileThatLostAPieceInACrashIsNotRenamed() throws Exception {
        done(node.tree.write(TEMPORARY, 0, bytes("first ")));
        done(node.tree.fsync(TEMPORARY));
        var restarted = crashAfterWriting("second ");
        assertThat(restarted.text(TEMPORARY)).isEqualTo("first ");
        done(restarted.tree.write(TEMPORARY, 6, bytes("third")));

        assertThat(error(restarted.tree.rename(TEMPORARY, "a.cfg"))).isEqualTo(TreeError.EIO);
        assertThat(restarted.text("a.cfg")).isEqualTo("old");
        assertThat(restarted.has(TEMPORARY)).isFalse();

        done(restarted.tree.create(TEMPORARY));
        done(restarted.tree.write(TEMPORARY, 0, bytes("again")));
        done(restarted.tree.rename(TEMPORARY, "a.cfg"));
        assertThat(restarted.text("a.cfg")).isEqualTo("again");
    }

    @Test
    void theLossIsStillKnownAfterLaterCommitsAndAnotherRestart() throws Exception {
        done(node.tree.fsync(TEMPORARY));
        var restarted = crashAfterWriting("lost");
        for (int i = 0; i < 5; i++) {
            done(restarted.tree.mkdir("later" + i));
        }
        restarted.close();
        var again = nodes.load(1, restarted.store).quorate(true).join();
        assertThat(error(again.tree.fsync(TEMPORARY))).isEqualTo(TreeError.EIO);
        assertThat(error(again.tree.rename(TEMPORARY, "a.cfg"))).isEqualTo(TreeError.EIO);
        assertThat(again.has(TEMPORARY)).isFalse();
    }

    /** The mount calls fsync before it creates a file for an append. */
    @Test
    void aWriterThatIgnoresTheFirstErrorPublishesNothing() throws Exception {
        var restarted = crashAfterWriting("first ");
        assertThat(error(restarted.tree.fsync(TEMPORARY))).isEqualTo(TreeError.EIO);
        if (!restarted.has(TEMPORARY)) {
            done(restarted.tree.create(TEMPORARY));
        }
        done(restarted.tree.write(TEMPORARY, 0, bytes("third")));
        assertThat(error(restarted.tree.rename(TEMPORARY, "a.cfg"))).isEqualTo(TreeError.EIO);
        assertThat(restarted.text("a.cfg")).isEqualTo("old");
    }

    @Test
    void fsyncOfADirectoryStoresItsFiles() throws Exception {
        done(node.tree.mkdir("d"));
        node.store.hold();
        done(node.tree.create("d/" + TEMPORARY));
        done(node.tree.write("d/" + TEMPORARY, 0, bytes("new")));
        var synced = node.tree.fsync("d");
        boolean early = synced.isDone();
        node.store.release();
        assertThat(early).isFalse();
        done(synced);
        assertThat(node.store.load()).anyMatch(row -> Arrays.equals(row.data(), bytes("new")));
    }

    /** The engine may deliver a node's own message although the node is cut off. */
    @Test
    void aRenewalIsStoredIfTheEngineDoesNotConfirmReceipt() throws Exception {
        node.configured(2).ring(1, 2).quorate(true);
        var second = nodes.start(2).configured(2).ring(1, 2).quorate(true);
        second.until(joined ->
                joined.has(TEMPORARY) && joined.tree.status().members().size() == 2);
        done(node.tree.mkdir("priv"));
        done(node.tree.mkdir("priv/lock"));
        done(node.tree.mkdir("priv/lock/a"));
        node.store.hold();
        var renewed = node.tree.touch("priv/lock/a", Integer.MAX_VALUE);
        done(node.tree.delete("priv/lock/a"));
        boolean early = renewed.isDone();
        node.store.release();
        assertThat(early).isFalse();
        done(renewed);
    }

    @Test
    void aRestartLosesNothing() throws Exception {
        done(node.tree.write(TEMPORARY, 0, bytes("new")));
        node.close();
        var restarted = nodes.load(1, node.store).quorate(true).join();
        done(restarted.tree.rename(TEMPORARY, "a.cfg"));
        assertThat(restarted.text("a.cfg")).isEqualTo("new");
    }
}
