package org.quorate.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.clusterfs.fuse.kernel.LockFile;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.mode.PassiveMode;
import org.quorate.provisioning.home.StandaloneTree;
import org.sqlite.SQLiteDataSource;

/** What a node with {@code --proxmox} decides before its framework starts. */
class ProxmoxModeTest {
    @TempDir
    Path home;

    private final List<String> notices = new ArrayList<>();
    private ProxmoxMode mode;
    private Path local;
    private Path database;
    private Path lineage;

    @BeforeEach
    void createHome() throws Exception {
        new HomeDirectories(home).create();
        local = home.resolve("etc/corosync.conf");
        database = home.resolve("db/config.db");
        lineage = Files.writeString(home.resolve("state/tree-lineage"), "lineage");
        var request = new NodeRequest(
                home,
                Optional.empty(),
                Optional.of("n1"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                new DropIn(true, true, true),
                List.of("default"));
        mode = new ProxmoxMode(request, new MountProtection(), home.resolve("corosync.service"));
    }

    @AfterEach
    void unlock() {
        mode.close();
        NodeLifecycle.begin();
    }

    @Test
    void aHostWithoutDatabaseAndConfigurationIsStandalone() throws Exception {
        assertThat(start().alone()).isTrue();
        assertThat(PassiveMode.ringState(home.resolve("state")))
                .isEqualTo(home.toRealPath().resolve("corosync"));
    }

    @Test
    void aDeletedDatabaseIsCreatedFromTheLocalFileWithoutItsLogsAndLineage() throws Exception {
        Files.writeString(local, configuration(4));
        var log = Files.writeString(home.resolve("db/config.db-wal"), "log");
        Files.writeString(home.resolve("db/history.db"), "history");
        assertThat(start().hasOwnRing()).isTrue();
        assertThat(List.of(log, lineage, home.resolve("db/history.db"))).noneMatch(Files::exists);
        assertThat(home.resolve("backup/replaced-database/history.db")).hasContent("history");
        assertThat(ProvisioningBridge.storedContent(home, "corosync.conf"))
                .asString(UTF_8)
                .isEqualTo(configuration(4));
        assertThat(start().hasOwnRing())
                .as("a restart before the first synchronization")
                .isTrue();
    }

    @Test
    void deletedDirectoriesOfTheHostAreCreatedAgain() throws Exception {
        for (var name : List.of("etc", "db", "log")) {
            Files.delete(home.resolve(name));
            Files.createSymbolicLink(home.resolve(name), home.resolve("host/" + name));
        }
        assertThat(start().alone()).isTrue();
        assertThat(home.resolve("host/db/.pmxcfs.lockfile")).exists();
    }

    @Test
    void aDatabaseWithoutConfigurationNeverJoins() throws Exception {
        store("user.cfg", "user:root@pam:1:0:::::");
        Files.writeString(local, configuration(4));
        var options = start();
        assertThat(options.alone()).isTrue();
        assertThat(options.config()).doesNotExist();
        assertThat(notices).singleElement().asString().contains(local + " is not used");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "9, false", "10, false", "11, true"})
    void onlyANewerLocalFileIsKept(int version, boolean kept) throws Exception {
        store("corosync.conf", configuration(10));
        var own = "# config_version: 99\n" + configuration(version);
        if (version > 0) {
            Files.writeString(local, own);
        }
        assertThat(start().hasOwnRing()).isTrue();
        assertThat(local).hasContent(kept ? own : configuration(10));
        assertThat(lineage).exists();
    }

    @Test
    void anInvalidSharedFileDoesNotReplaceTheLocalOne() throws Exception {
        store("corosync.conf", configuration(5) + "}\n");
        Files.writeString(local, configuration(4));
        assertThat(start().hasOwnRing()).isTrue();
        assertThat(local).hasContent(configuration(4));
        assertThat(notices).singleElement().asString().contains(local + " is kept");
    }

    @Test
    void aChangeByPmxcfsVoidsTheLineage() throws Exception {
        store("corosync.conf", configuration(4));
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + database);
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("UPDATE tree SET data = NULL WHERE inode = 0");
        }
        assertThat(start().hasOwnRing()).isTrue();
        assertThat(lineage).doesNotExist();
    }

    @Test
    void onlyAMemberStartsWithADamagedDatabase() throws Exception {
        Files.writeString(database, "not a database".repeat(100));
        assertThatThrownBy(this::start).hasMessageContaining("damaged");
        Files.writeString(local, configuration(4));
        assertThat(start().hasOwnRing()).isTrue();
        assertThat(lineage).exists();
    }

    @Test
    void anInvalidLocalFileOrAMaskedUnitOmitsOnlyTheRing() throws Exception {
        store("corosync.conf", configuration(4));
        Files.writeString(local, configuration(5) + "}\n");
        var options = start();
        assertThat(options.engine()).isEqualTo(PassiveMode.NO_ENGINE);
        var steps = mode.steps(options);
        assertThatThrownBy(() -> steps.test("check-ring")).hasMessageContaining(local.toString());
        Files.writeString(local, configuration(5));
        assertThat(steps.test("check-ring")).isTrue();

        Files.createSymbolicLink(home.resolve("corosync.service"), Path.of("/dev/null"));
        assertThat(start().engine()).isEqualTo(PassiveMode.NO_ENGINE);
        assertThat(notices.getLast()).contains("is masked");
    }

    @Test
    void aNodeThatTheClusterRefusesContinuesOnceWithoutItsRing() throws Exception {
        store("corosync.conf", configuration(4));
        start();
        assertThat(mode.continuesWithoutRing(StartException.ENVIRONMENT)).isFalse();
        assertThat(mode.continuesWithoutRing(StartException.CONFIGURATION)).isTrue();
        assertThat(start().engine()).isEqualTo(PassiveMode.NO_ENGINE);
        assertThat(mode.continuesWithoutRing(StartException.CONFIGURATION)).isFalse();
    }

    @Test
    void theFrameworkRestartsOnlyIfTheReopenedDatabaseNeedsAnotherEngine() throws Exception {
        var lock = home.resolve("db/.pmxcfs.lockfile");
        var steps = mode.steps(start());
        assertThat(LockFile.tryLock(lock)).isEmpty();
        assertThat(steps.test("acquire")).isFalse();
        assertThat(steps.test("release")).isFalse();
        assertThat(mode.isReleased()).isTrue();
        try (var _ = LockFile.tryLock(lock).orElseThrow()) {
            store("corosync.conf", configuration(1));
        }
        assertThat(steps.test("acquire")).isTrue();
        assertThat(LockFile.tryLock(lock)).isEmpty();
    }

    private NodeOptions start() throws StartException {
        return mode.prepare(notices::add);
    }

    private void store(String path, String text) throws Exception {
        var tree = Tree.empty().apply(new Change.Create(path), 1, 1).after();
        StandaloneTree.copy(
                tree.apply(new Change.Write(path, 0, text.getBytes(UTF_8)), 1, 1)
                        .after(),
                database);
    }

    private static String configuration(int version) {
        return """
                totem {
                  version: 2
                  cluster_name: lab
                  config_version: %d
                  transport: udpu
                  crypto_cipher: none
                  crypto_hash: none
                }
                nodelist {
                  node {
                    name: n1
                    nodeid: 1
                    ring0_addr: 127.58.3.1
                  }
                }
                """.formatted(version);
    }
}
