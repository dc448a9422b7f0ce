package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.netcheck.LinkCheck;
import org.quorate.cli.transfer.Databases;
import org.quorate.cli.transfer.TransferProgram;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.LeaveRequest;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.ClusterFiles;
import org.quorate.provisioning.home.HomeDatabase;
import org.quorate.provisioning.home.LeaveTransaction;
import org.quorate.provisioning.operation.Provisioner;

/** {@code pvecm leave} on the home of a stopped node. */
class LeaveCommandTest {
    private static final String N1 = "node {\nname: n1\nnodeid: 1\nring0_addr: 127.0.0.1\n}\n";
    private static final String N10 = "node {\nname: n10\nnodeid: 2\nring0_addr: 127.0.0.2\n}\n";
    private static final List<String> KEPT = List.of(
            "user.cfg",
            "priv/shadow.cfg",
            "hardware.cfg",
            "nodes/n1/pveproxy-ssl.pem",
            "nodes/n1/qemu-server/100.conf");
    private static final List<String> DROPPED = List.of(
            "corosync.conf.bak",
            "ha/resources.cfg",
            "ha/fence.cfg",
            "priv/fence/bmc",
            "priv/lock/backup/x",
            "priv/join-tokens",
            "priv/merge-conflicts/1",
            "priv/authkey.key",
            "authkey.pub",
            "priv/pve-root-ca.key",
            "pve-root-ca.pem",
            "nodes/n1/pve-ssl.key",
            "nodes/n1/lrm_status",
            "nodes/n10/qemu-server/200.conf");

    @TempDir
    Path folder;

    private Path home;

    @BeforeEach
    void createMember() throws Exception {
        home = folder.resolve("home");
        var files = new TreeMap<String, String>();
        Stream.concat(KEPT.stream(), DROPPED.stream()).forEach(path -> files.put(path, "content of " + path));
        files.put("corosync.conf", configuration(1, N1 + N10));
        files.put("priv/authorized_keys", "ssh-ed25519 A root@n1\nssh-ed25519 B root@n10\nssh-ed25519 C ann@laptop\n");
        files.put("ha/manager_status", "{\"service_status\":{\"ocf:web\":{\"node\":\"n1\",\"state\":\"freeze\"}}}");
        files.put("storage.cfg", "dir: local\n\tpath /a\n\nnfs: nas\n\tpath /b\n\nlvm: san\n\tshared 1\n");
        put(files);
        addLock();
        Files.writeString(home.resolve("etc/corosync.conf"), configuration(1, N1 + N10));
        Files.writeString(home.resolve("etc/authkey"), "key");
        Files.writeString(home.resolve("state/tree-version"), "12345678");
    }

    @Test
    void aRefusalNamesAllReasonsAndChangesNothing() throws Exception {
        assertThatThrownBy(this::leave)
                .isInstanceOfSatisfying(
                        StartException.class,
                        e -> assertThat(String.join("\n", e.lines()))
                                .contains("pvecm delnode n1", "owns guests (100)", "nothing was changed"));
        assertThatThrownBy(() -> leave("--force")).isInstanceOf(StartException.class);
        leave("--force", "--keep-guests", "--dry-run");
        assertThat(home.resolve("backup")).doesNotExist();
        assertThat(home.resolve("etc/corosync.conf")).exists();
        assertThat(paths(HomeDatabase.of(home))).containsAll(DROPPED);
    }

    @Test
    void servicesAndSharedStorageAreReported() throws Exception {
        var warnings = new ArrayList<String>();
        new Provisioner(new SocketNode(home), LinkCheck::findings, new TerminalPrompts())
                .execute(new LeaveRequest(Optional.of("n1"), true, true, true), warnings::add);
        assertThat(String.join("\n", warnings)).contains("(ocf:web)", "(nas, san)");
    }

    @Test
    void theNodeKeepsItsOwnFilesAndDropsThoseOfTheCluster() throws Exception {
        leave("--force", "--keep-guests");
        assertStandalone();
        leave();
        assertStandalone();
        ClusterFiles.check("pvecm create", home);
    }

    /** The packages link {@code etc} to a directory that may be on another file system. */
    @Test
    void aLinkedConfigurationDirectoryIsKept(@TempDir(factory = InMemory.class) Path etc) throws Exception {
        for (var name : List.of("corosync.conf", "authkey")) {
            Files.move(home.resolve("etc").resolve(name), etc.resolve(name));
        }
        Files.delete(home.resolve("etc"));
        Files.createSymbolicLink(home.resolve("etc"), etc);
        leave("--force", "--keep-guests");
        assertStandalone();
        assertThat(etc).isEmptyDirectory();
        PvecmProgram.run(List.of("--home", home.toString(), "create", "c", "--name", "n1", "--link0", "127.0.0.1"));
        assertThat(etc.resolve("authkey")).exists();
        assertThat(home.resolve("etc")).isSymbolicLink();
    }

    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "quorate-etc");
        }
    }

    @Test
    void aNodeThatKnowsOfItsRemovalNeedsNoForce() throws Exception {
        put(Map.of("corosync.conf", configuration(2, N10)));
        leave("--keep-guests");
        assertStandalone();
    }

    @Test
    void aHomeWhoseLocalFileWasDeletedByHandCanLeave() throws Exception {
        Files.move(home.resolve("etc/corosync.conf"), folder.resolve("gone"));
        leave("--force", "--keep-guests");
        assertThat(paths(HomeDatabase.of(home))).containsAll(KEPT).doesNotContain("corosync.conf", "ha");
    }

    /** A non-empty directory in the place of a file makes the step that writes this file fail. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "db/standalone.db",
                "backup/leaving/etc/corosync.conf",
                "backup/leaving/etc/authkey",
                "backup/leaving/db/config.db",
                "backup/leaving/state/tree-version"
            })
    void anInterruptedRunIsCompletedByTheNextOne(String step) throws Exception {
        var obstacle = Files.createDirectories(home.resolve(step).resolve("x"));
        assertThatThrownBy(() -> leave("--force", "--keep-guests")).isInstanceOf(StartException.class);
        assertThatThrownBy(() -> ClusterFiles.check("pvecm create", home))
                .isInstanceOfSatisfying(
                        ProvisioningException.class,
                        e -> assertThat(e.lines().getFirst()).contains("has not finished leaving"));
        Files.delete(obstacle);
        Files.delete(home.resolve(step));
        leave();
        assertStandalone();
    }

    @Test
    void anInterruptionAfterTheLastMoveDoesNotDisplaceTheNewDatabase() throws Exception {
        leave("--force", "--keep-guests");
        var backup = backup();
        Files.move(backup, backup.resolveSibling("leaving"));
        Files.write(home.resolve("etc/left"), List.of("n1", backup.getFileName().toString()));
        new LeaveTransaction(home).complete(ProvisioningBridge.locker(home));
        assertStandalone();
    }

    private void assertStandalone() throws Exception {
        var tree = HomeDatabase.of(home);
        assertThat(paths(tree))
                .containsAll(KEPT)
                .doesNotContainAnyElementsOf(DROPPED)
                .doesNotContain("corosync.conf", "ha", "nodes/n10", "priv/lock/backup");
        assertThat(Objects.requireNonNull(tree.find("priv/authorized_keys")).content())
                .asString()
                .isEqualTo("ssh-ed25519 A root@n1\nssh-ed25519 C ann@laptop\n");
        assertThat(home.resolve("etc")).isEmptyDirectory();
        assertThat(home.resolve("state")).isEmptyDirectory();
        assertThat(paths(HomeDatabase.of(backup()))).containsAll(DROPPED);
        assertThat(backup().resolve("etc/authkey")).hasContent("key");
        assertThat(backup().resolve("before.db")).exists();
    }

    private Path backup() throws IOException {
        try (var all = Files.list(home.resolve("backup"))) {
            var found = all.toList();
            assertThat(found).hasSize(1);
            return found.getFirst();
        }
    }

    private static List<String> paths(Tree tree) {
        return StreamSupport.stream(tree.inodes().spliterator(), false)
                .map(Entry::path)
                .toList();
    }

    private void leave(String... options) throws StartException {
        var words = new ArrayList<>(List.of("leave", "--home", home.toString(), "--name", "n1"));
        words.addAll(List.of(options));
        assertThat(PvecmProgram.run(words)).isZero();
    }

    private void put(Map<String, String> files) throws IOException, StartException {
        var source = Files.createTempDirectory(folder, "import");
        for (var file : files.entrySet()) {
            var path = source.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        TransferProgram.run("import", List.of("--home", home.toString(), source.toString()));
    }

    /** An import skips locks. */
    private void addLock() throws Exception {
        var database = home.resolve("db/config.db");
        var tree = Databases.read(database)
                .apply(new Change.Mkdir("priv/lock/backup"), 1, 1)
                .after()
                .apply(new Change.Create("priv/lock/backup/x"), 1, 1)
                .after();
        for (var suffix : List.of("", "-wal", "-shm")) {
            Files.deleteIfExists(Path.of(database + suffix));
        }
        Databases.write(tree, database);
    }

    private static String configuration(int version, String nodes) {
        return "totem {\nversion: 2\ncluster_name: c\nconfig_version: " + version + "\n}\nnodelist {\n" + nodes + "}\n";
    }
}
