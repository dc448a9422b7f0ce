package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.EngineCluster.Engine;
import org.quorate.integration.nodes.Await;

/**
 * Changes of {@code corosync.conf} in the cluster file system, in a ring of n1 with its own ring and n2 with a real corosync daemon. The
 * daemon reads the file of n2, which writes it as pmxcfs would.
 */
@Tag("system")
class SharedConfigurationTest {
    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    @Test
    void corosyncAndQuorateSwitchTogetherWhereverTheFileIsEdited() throws Exception {
        try (var cluster = new EngineCluster(folder, List.of(Engine.TOTEM, Engine.COROSYNC))) {
            var key = Files.write(folder.resolve("authkey"), KnetCheckpoints.key(KnetCheckpoints.KEY_BYTES));
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
            var ours = cluster.node(1);
            var beside = cluster.node(2);
            var daemon = cluster.daemon(2);
            var daemonFile = daemon.folder().resolve("corosync.conf");
            var base = Configuration.of(cluster.network()).withGenerousToken();
            var first = Files.readString(base.withTotem(
                            "transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n  keyfile: " + key, 1)
                    .write(daemon.folder()));
            Files.writeString(ours.folder().resolve("corosync.conf"), first);
            Files.move(daemonFile, beside.folder().resolve("corosync.conf"), StandardCopyOption.REPLACE_EXISTING);
            Files.createSymbolicLink(daemonFile, beside.folder().resolve("corosync.conf"));
            cluster.whole();
            long rings = ours.counter("operational_entered");

            edit(ours, version(first, 2, "sha512"));
            awaitVersion(ours, daemon, 2, "sha512");

            edit(beside, version(first, 3, "sha256"));
            awaitVersion(ours, daemon, 3, "sha256");

            // From here on, the test does for the daemon what pmxcfs does.
            assertThat(beside.shell("bundle:stop org.quorate.config.replicated").exitCode())
                    .isZero();
            var fourth = version(first, 4, "sha384");
            edit(beside, fourth);
            Await.until("n1 waits", () -> ours.shell("config:status").output().contains("waits for the reload"));
            assertThat(ours.folder().resolve("corosync.conf")).hasContent(fourth);
            assertThat(ours.shell("tree:mkdir still-in-the-ring").exitCode()).isZero();
            assertThat(ours.shell("config:status").output()).contains("version 3 is in use");
            Files.writeString(daemonFile, fourth);
            assertThat(daemon.ask("corosync-cfgtool", "-R").exitCode()).isZero();
            awaitVersion(ours, daemon, 4, "sha384");

            assertThat(ours.counter("operational_entered")).as("rings formed").isEqualTo(rings);
        }
    }

    private static String version(String first, int version, String hash) {
        return first.replace("config_version: 1", "config_version: " + version)
                .replace("crypto_hash: sha256", "crypto_hash: " + hash);
    }

    private void edit(QuorateNode node, String text) throws IOException, InterruptedException {
        var files = Files.createDirectories(folder.resolve("edit"));
        Files.writeString(files.resolve("corosync.conf"), text);
        var result = node.ask("import", files.toString());
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    private static void awaitVersion(QuorateNode ours, CorosyncNode daemon, int version, String hash)
            throws IOException, InterruptedException {
        Await.until("corosync has reloaded", () -> daemon.number("icmap", "totem.config_version") == version);
        assertThat(daemon.ask("corosync-cmapctl", "-g", "totem.crypto_hash").output())
                .contains(hash);
        Await.until(
                "n1 has announced its version",
                () -> daemon.number("icmap", "runtime.members.1.config_version") == version);
        assertThat(ours.shell("config:status").output())
                .contains("version " + version + " is in use")
                .doesNotContain("not used");
    }
}
