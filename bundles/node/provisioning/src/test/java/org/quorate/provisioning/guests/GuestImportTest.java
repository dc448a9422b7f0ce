package org.quorate.provisioning.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.support.StagedGuests;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class GuestImportTest {
    private static final String VM = "nodes/new/qemu-server/100.conf";
    private static final String CT = "nodes/new/lxc/101.conf";
    private static final Map<String, String> OWN = Map.of(
            VM,
            "scsi0: fast:100/vm-100-disk-0.raw\n",
            CT,
            "rootfs: nas:101/vm-101-disk-0.raw\n",
            "firewall/100.fw",
            "[RULES]\nIN DROP\n",
            "qemu-layout/100",
            "0.2\n",
            "storage.cfg",
            "dir: fast\n\tpath /fast\n\tis_mountpoint\n\nnfs: nas\n\tserver a\n\texport /a\n",
            "user.cfg",
            "user:joe@pve:1:0::::::\npool:web:a%3Ab:100:fast:\npool:db:ours:101::\n");
    private static final Map<String, String> CLUSTER = Map.of(
            "storage.cfg", "# kept\nnfs: nas\n\tserver a\n\texport /a\n\tnodes n1\n",
            "user.cfg", "user:ann@pve:1:0::::::\npool:db:theirs:200::\n");

    private final StagedGuests staged;
    private final MemoryTree tree = new MemoryTree();

    GuestImportTest(@TempDir Path state) {
        staged = new StagedGuests(state);
    }

    @BeforeEach
    void stage() throws IOException {
        staged.write(Belongings.of(FileSet.ofTexts(OWN), "new").files());
        tree.texts().putAll(CLUSTER);
    }

    private int run(MemoryTree target) throws Exception {
        return new GuestImport(target, staged, "new").run();
    }

    @Test
    void importsGuestsStoragesAndPoolsButNoUser() throws Exception {
        tree.texts().put("replication/100", "the lineage of an earlier guest");
        assertThat(run(tree)).isEqualTo(2);

        for (var path : new String[] {VM, CT, "firewall/100.fw", "qemu-layout/100"}) {
            assertThat(tree.text(path)).isEqualTo(OWN.get(path));
        }
        assertThat(tree.text("storage.cfg"))
                .isEqualTo("# kept\nnfs: nas\n\tserver a\n\texport /a\n\tnodes n1,new\n\n"
                        + "dir: fast\n\tpath /fast\n\tis_mountpoint 1\n\tnodes new\n");
        assertThat(tree.text("user.cfg").lines().filter(line -> !line.isEmpty()))
                .containsExactlyInAnyOrder(
                        "user:ann@pve:1:0::::::", "pool:db:theirs:200,101::", "pool:web:a%3Ab:100:fast:");
        assertThat(tree.has("replication/100")).isFalse();
        assertThat(staged.exists()).isFalse();
    }

    /** Applies one write, and reports an unknown outcome for it and a refusal for all later ones. */
    private static final class FailingTree extends MemoryTree {
        int writesLeft;

        @Override
        public CompletableFuture<Long> put(String path, byte[] content) {
            var result = writesLeft >= 0 ? super.put(path, content) : null;
            return writesLeft-- > 0 && result != null
                    ? result
                    : CompletableFuture.failedFuture(TreeException.outcomeUnknown(TreeError.EIO, "killed"));
        }
    }

    @Test
    void aRepetitionCompletesAnImportThatEndedAtAnyWrite() throws Exception {
        run(tree);
        int interruptions = 0;
        for (boolean failed = true; failed; ) {
            stageAgain();
            var other = new FailingTree();
            other.texts().putAll(CLUSTER);
            other.writesLeft = interruptions;
            try {
                run(other);
                failed = false;
            } catch (TreeException _) {
                interruptions++;
                assertThat(staged.isPending()).isTrue();
                other.writesLeft = Integer.MAX_VALUE;
                run(other);
            }
            assertThat(new TreeMap<>(other.texts())).isEqualTo(new TreeMap<>(tree.texts()));
            assertThat(staged.exists()).isFalse();
        }
        assertThat(interruptions).isEqualTo(6);
    }

    @Test
    void guestsAreNotWrittenAgainAfterTheirPoolsHaveFailed() throws Exception {
        var other = new FailingTree();
        other.texts().putAll(CLUSTER);
        other.writesLeft = 5;
        assertThatExceptionOfType(TreeException.class).isThrownBy(() -> run(other));
        other.texts().putAll(Map.of(VM, "edited", "user.cfg", ""));
        other.texts().remove(CT);

        other.writesLeft = Integer.MAX_VALUE;
        run(other);
        assertThat(other.text(VM)).isEqualTo("edited");
        assertThat(other.has(CT)).isFalse();
        assertThat(other.text("user.cfg")).contains("pool:web:a%3Ab:100:fast:", "pool:db:ours:::");
        assertThat(staged.exists()).isFalse();
    }

    @Test
    void aGuestThatWasChangedAfterAnInterruptedImportKeepsTheChange() throws Exception {
        var edited = Map.of(VM, OWN.get(VM) + "memory: 64\n", "firewall/100.fw", "edited");
        tree.texts().putAll(edited);
        run(tree);
        assertThat(staged.exists()).isFalse();
        assertThat(tree.texts()).containsAllEntriesOf(edited).containsKeys(CT, "qemu-layout/100");
    }

    @Test
    void aNewGuestWithTheIdOnTheSameNodeIsAnother() throws Exception {
        tree.texts().put(VM, "scsi0: fast:100/vm-100-disk-1.raw\n");
        run(tree);
        assertThat(staged.text(VM)).contains(OWN.get(VM));
    }

    private void stageAgain() throws IOException {
        staged.write(Belongings.of(FileSet.ofTexts(OWN), "new").files());
    }

    @Test
    void aGuestWhoseIdWasTakenWaitsAndTouchesNothingOfTheOther() throws Exception {
        tree.texts().put("nodes/n1/qemu-server/100.conf", "name: other\n");
        tree.texts().put("firewall/100.fw", "theirs");
        assertThat(run(tree)).isOne();

        assertThat(tree.has(CT)).isTrue();
        assertThat(tree.text("firewall/100.fw")).isEqualTo("theirs");
        assertThat(tree.text("user.cfg")).contains("pool:web:a%3Ab::fast:");
        assertThat(staged.isPending()).isFalse();
        assertThat(staged.obstacles()).singleElement().asString().contains("VM 100 on n1");

        tree.texts().put(CT, "changed since");
        tree.texts().remove("nodes/n1/qemu-server/100.conf");
        assertThat(run(tree)).isOne();
        assertThat(tree.text(CT)).isEqualTo("changed since");
        assertThat(tree.text("firewall/100.fw")).isEqualTo(OWN.get("firewall/100.fw"));
        assertThat(tree.text("user.cfg")).contains("pool:web:a%3Ab:100:fast:");
        assertThat(staged.exists()).isFalse();
    }

    @Test
    void aGuestIsNotImportedOntoAStorageThatGotAnotherMeaning() throws Exception {
        tree.texts().put("storage.cfg", "dir: fast\n\tpath /other\n\tnodes n1\n");
        run(tree);

        assertThat(tree.has(VM)).isFalse();
        assertThat(tree.has(CT)).isTrue();
        assertThat(tree.text("storage.cfg")).contains("path /other\n\tnodes n1\n");
        assertThat(staged.obstacles()).hasSize(2);

        tree.texts().put("storage.cfg", "");
        run(tree);
        assertThat(tree.has(VM)).isTrue();
        assertThat(tree.text("storage.cfg")).contains("path /fast").doesNotContain("nas");
    }

    @Test
    void stagingAgainReplacesAndRemovesFiles() throws Exception {
        var changed = new HashMap<>(OWN);
        changed.remove(VM);
        changed.put(CT, "hostname: later\n");
        staged.write(Belongings.of(FileSet.ofTexts(changed), "new").files());

        assertThat(staged.read()).containsOnlyKeys(CT, "storage.cfg", "user.cfg");
        assertThat(staged.text(CT)).contains("hostname: later\n");
    }
}
