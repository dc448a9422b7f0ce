package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.merge.LineageCodec;
import org.quorate.clusterfs.merge.Provenance;

/**
 * Starts the current build on the home that each release wrote. {@code cnf/release/write-home} describes the content. The home of 0.1.0
 * is a cluster of one node, and has only what {@link ReleasedHomeChecks} needs.
 */
@Tag("system")
class ReleasedHomeTest {
    @Nested
    class Release010 extends ReleasedHomeChecks {
        Release010() {
            super("0.1.0");
        }
    }

    @Nested
    class Release020 extends ReleasedClusterHomeChecks {
        Release020() {
            super("0.2.0");
        }
    }

    @Nested
    class Release030 extends ReleasedClusterHomeChecks {
        private static final String ARCHIVES = "local:backup/\\S+\\.qva";

        Release030() {
            super("0.3.0");
        }

        /** Unpacking also gives the replica a new inode and change time, as if another program had written to it. */
        @Override
        void beforeStart() throws IOException {
            super.beforeStart();
            var stamp = new TreeMap<>(Files.readAttributes(released.home.resolve(REPLICA), "unix:ino,ctime,size"));
            released.replace("state/replication/guests/101", "@STAMP@", stamp.toString());
        }

        /**
         * A node that had lost the lineage would fork at its current version, and know no earlier ring. Runs late, because n2 joins and
         * thereby ends the branch.
         */
        @Test
        @Order(Integer.MAX_VALUE - 1)
        void theBranchContinuesUntilAMajorityHasStoredIt() throws Exception {
            var before = provenance(released.expectedFile("tree-lineage"));
            long change =
                    Long.parseLong(versions(shell("tree:history unconfirmed")).getFirst());
            assertThat(before.fork()).isPositive().isLessThan(change);
            assertThat(before.ringEnds()).isNotEmpty();
            var file = released.home.resolve("state/tree-lineage");
            // The node has added records that the release did not have.
            assertThat(provenance(file).with(before.branches()).with(before.attendance()))
                    .isEqualTo(before);

            released.startSecondNode();
            Await.until(
                    "a majority has stored the branch", () -> provenance(file).fork() == 0);
            assertThat(provenance(file).ringEnds())
                    .startsWith(before.ringEnds().toArray(Long[]::new))
                    .hasSizeGreaterThan(before.ringEnds().size());
            assertThat(shell("tree:cat unconfirmed")).isEqualTo("written without n2\n");
        }

        private static Provenance provenance(Path file) throws Exception {
            return LineageCodec.decode(Files.readAllBytes(file)).provenance();
        }

        /** The replica is state 2. The disks that n2 keeps become state 3, which the recovery abandons. */
        @Test
        void theRecoveryContinuesTheLineageOfTheReplica() throws Exception {
            var before = released.expected("files/replication/101");
            assertThat(before.lines()).contains("owner: n2", "last: 2", "history: 1-");
            awaitRunning(101);
            assertThat(shell("tree:cat replication/101").lines())
                    .contains(matches("(?m)^id: .+", before).getFirst(), "owner: n1", "history: 1-2,4-");
        }

        @Test
        void theProductReceivesItsSecretWhichStaysMasked() throws Exception {
            var secret = released.expected("product-secret");
            Await.match("vault +n1 +1.0.0 +active", () -> shell("plugin:list"));
            assertThat(shell("vault:credentials")).isEqualTo("vendor:" + secret + "@san\n");
            assertThat(shell("plugin:settings show com.example.vault"))
                    .contains("user = vendor  (product)", "host = san  (cluster)", "phrase = ********  (cluster)")
                    .doesNotContain(secret);
            assertThat(shell("scr:info com.example.vault"))
                    .contains("phrase<String> = ********")
                    .doesNotContain(secret);
        }

        /** Without its record, each VM would get the other layout. Only {@code proxmox} has PCI bridges that no device uses. */
        @Test
        void eachVmKeepsItsLayout() throws Exception {
            awaitRunning(101);
            awaitRunning(102);
            assertThat(commandLine(101)).contains("virtio-blk").doesNotContain("pci-bridge");
            assertThat(commandLine(102)).contains("virtio-blk", "pci-bridge");
        }

        @Test
        void theGuestArchiveRestores() throws Exception {
            Requires.programs("qemu-system-x86_64", "qemu-img");
            var archives = matches(ARCHIVES, shell("pvesm:list local --content backup"));
            assertThat(archives).hasSize(1);
            shell("qm:restore " + archives.getFirst() + " 104");
            var config = shell("tree:cat nodes/n1/qemu-server/104.conf");
            assertThat(config).contains("name: archived", "virtio0: local:104/vm-104-disk-0.raw");
            assertThat(released.home.resolve("storage/var/lib/vz/images/104/vm-104-disk-0.raw"))
                    .hasSameBinaryContentAs(released.expectedFile("disk-103"));
            assertThat(shell("tree:cat qemu-layout/104")).startsWith("0.2\n");
        }

        private void awaitRunning(int vm) {
            Requires.programs("qemu-system-x86_64", "qemu-img");
            Await.match("running", () -> shell("qm:status " + vm));
        }

        private String commandLine(int vm) throws IOException {
            var pid = Files.readString(released.home.resolve("run/qemu/" + vm + "/pid"));
            return Files.readString(Path.of("/proc", pid.strip(), "cmdline"));
        }
    }
}
