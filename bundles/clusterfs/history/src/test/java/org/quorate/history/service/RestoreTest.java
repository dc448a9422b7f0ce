package org.quorate.history.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.history.TreeHistory;

class RestoreTest {
    @TempDir
    Path folder;

    private final FakeTree tree = new FakeTree();
    private TestHistory kept;
    private TreeHistory history;

    @BeforeEach
    void begin() {
        kept = TestHistory.of(folder, tree);
        history = kept.history;
    }

    @AfterEach
    void close() {
        kept.close();
    }

    @Test
    void aFileIsWhatItWasAndTheWayBackIsToldAndKept() throws Exception {
        tree.put("a", "old").put("b", "b").put("a", "new").put("b", "c"); // versions 2 to 5
        var restored = history.restore("a", "2", "admin");
        assertThat(tree.files()).containsEntry("a", "old").containsEntry("b", "c");
        assertThat(restored.before()).isEqualTo(5);
        assertThat(restored.after()).isEqualTo(6);
        assertThat(restored.written()).isEqualTo(1);
        var change = history.changes("a", 1).getFirst();
        assertThat(change.user()).contains("admin");
        assertThat(change.reason()).isEqualTo("restoring a from version 2");
        history.restore("a", Long.toString(restored.before()), "admin");
        assertThat(tree.files()).containsEntry("a", "new");
    }

    @Test
    void whatIsAsItWasIsNotWritten() throws Exception {
        tree.put("a", "1").put("b", "1");
        tree.asked.clear();
        var restored = history.restore("a", "2", "admin");
        assertThat(restored.after()).isEqualTo(restored.before());
        assertThat(tree.asked).isEmpty();
    }

    @Test
    void aFileComesBackWithTheFoldersAboveIt() throws Exception {
        tree.mkdir("d");
        tree.mkdir("d/e");
        tree.put("d/e/f", "1").put("d/g", "1"); // version 5
        tree.delete("d/e/f");
        tree.delete("d/e");
        tree.delete("d/g");
        tree.delete("d");
        history.restore("d/e/f", "5", "admin");
        assertThat(tree.files()).containsOnlyKeys("d/", "d/e/", "d/e/f");
    }

    @Test
    void theWholeTreeIsWhatItWasButForLocksAndTheConfigurationOfTheRing() throws Exception {
        for (var directory : new String[] {"priv", "priv/lock", "priv/lock/old", "d", "e"}) {
            tree.mkdir(directory);
        }
        tree.put("corosync.conf", "1").put("d/a", "1").put("d/b", "1").put("kind", "file"); // version 10
        var then = tree.files();
        tree.delete("priv/lock/old");
        tree.mkdir("priv/lock/new");
        tree.delete("d/a");
        tree.put("corosync.conf", "2").put("d/b", "2").put("d/c", "2");
        tree.delete("kind");
        tree.mkdir("kind");
        tree.put("kind/child", "x");
        tree.delete("e");
        tree.put("e", "a file");
        history.restore("", "10", "admin");
        then.put("corosync.conf", "2");
        then.remove("priv/lock/old/");
        then.put("priv/lock/new/", "");
        assertThat(tree.files()).isEqualTo(then);
    }

    @Test
    void aFileThatWasRenamedGoesBackSoThatItIsNeverMissing() throws Exception {
        tree.mkdir("n1");
        tree.mkdir("n2");
        tree.put("n1/100.conf", "guest").put("n1/101.conf", "guest"); // version 5
        tree.rename("n1/100.conf", "n2/100.conf");
        tree.rename("n1/101.conf", "n2/101.conf");
        tree.rename("n2/101.conf", "n2/102.conf");
        tree.asked.clear();
        var restored = history.restore("", "5", "admin");
        assertThat(tree.asked).containsExactly("rename n2/100.conf n1/100.conf", "rename n2/102.conf n1/101.conf");
        assertThat(restored.moved()).isEqualTo(2);
    }

    @Test
    void withoutQuorumNothingIsRestoredAndItSaysSo() throws Exception {
        tree.put("a", "1").put("a", "2");
        tree.quorate = false;
        assertThatThrownBy(() -> history.restore("a", "2", "admin"))
                .hasMessage("nothing was restored: put a: no quorum");
        assertThat(tree.files()).containsEntry("a", "2");
    }

    @Test
    void whatWasNotThereIsToldInsteadOfRemoved() throws Exception {
        tree.put("a", "1").put("b", "1");
        assertThatThrownBy(() -> history.restore("b", "2", "admin"))
                .hasMessageStartingWith(
                        "b: did not exist in version 2; use 'quorate file history' to see when it existed");
        assertThat(tree.files()).containsEntry("b", "1");
    }

    @Test
    void aRollbackKeepsRuntimeStateAndTheFenceDevices() throws Exception {
        directories("ha", "ha/claims", "ha/claims/ocf:a", "priv", "priv/leader", "priv/leader/1", "nodes", "nodes/n1");
        tree.put("ha/claims/ocf:a/n1.boot", "")
                .put("ha/manager_status", "on n1")
                .put("ha/owner", "n1");
        tree.put("ha/fence.cfg", "old").put("ha/resources.cfg", "old");
        var then = version();
        tree.delete("ha/claims/ocf:a/n1.boot");
        tree.delete("priv/leader/1");
        directories("priv/leader/2", "nodes/n2", "ha/fenced");
        tree.put("ha/claims/ocf:a/n2.boot", "")
                .put("ha/manager_status", "on n2")
                .put("ha/fenced/n1", "off");
        tree.put("nodes/n2/lrm_status", "running").put("ha/fence.cfg", "new").put("ha/resources.cfg", "new");
        var expected = tree.files();
        expected.put("ha/resources.cfg", "old");

        history.restore("", then, "admin");
        assertThat(tree.files()).isEqualTo(expected);
        history.restore("ha", then, "admin");
        expected.put("ha/fence.cfg", "old");
        assertThat(tree.files()).isEqualTo(expected);
        assertThatThrownBy(() -> history.restore("ha/manager_status", then, "admin"))
                .hasMessageContaining("is runtime state");
    }

    @Test
    void guestsStayOnTheirNodes() throws Exception {
        directories("nodes", "nodes/n1", "nodes/n1/lxc");
        tree.put("nodes/n1/lxc/100.conf", "old")
                .put("nodes/n1/lxc/101.conf", "old")
                .put("nodes/n1/lxc/102.conf", "old");
        var then = version();
        directories("nodes/n2", "nodes/n2/lxc");
        tree.rename("nodes/n1/lxc/100.conf", "nodes/n2/lxc/100.conf");
        tree.put("nodes/n2/lxc/100.conf", "new").put("nodes/n2/lxc/200.conf", "created since");
        tree.rename("nodes/n1/lxc/101.conf", "nodes/n2/lxc/101.conf");
        tree.delete("nodes/n2/lxc/101.conf");
        tree.rename("nodes/n1/lxc/102.conf", "nodes/n1/lxc/202.conf");
        var expected = tree.files();

        assertThatThrownBy(() -> history.restore("nodes/n1/lxc/100.conf", then, "admin"))
                .hasMessageContaining("has since become nodes/n2/lxc/100.conf");
        history.restore("nodes/n1", then, "admin");
        assertThat(tree.files()).isEqualTo(expected);

        history.restore("", then, "admin");
        expected.put("nodes/n2/lxc/100.conf", "old");
        expected.put("nodes/n2/lxc/101.conf", "old");
        assertThat(tree.files()).isEqualTo(expected);
    }

    @Test
    void aDeletedGuestReturnsWithItsDirectories() throws Exception {
        directories("nodes", "nodes/n1", "nodes/n1/lxc");
        tree.put("nodes/n1/lxc/100.conf", "old");
        var then = version();
        var expected = tree.files();
        List.of("nodes/n1/lxc/100.conf", "nodes/n1/lxc", "nodes/n1").forEach(tree::delete);
        history.restore("nodes/n1/lxc/100.conf", then, "admin");
        assertThat(tree.files()).isEqualTo(expected);
    }

    private void directories(String... paths) {
        List.of(paths).forEach(tree::mkdir);
    }

    private String version() throws Exception {
        return Long.toString(history.changes("", 1).getFirst().version());
    }
}
