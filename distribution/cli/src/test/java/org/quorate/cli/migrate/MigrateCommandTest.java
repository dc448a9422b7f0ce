package org.quorate.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.cli.transfer.TestFiles.configuration;
import static org.quorate.cli.transfer.TestFiles.contents;
import static org.quorate.cli.transfer.TestFiles.quorate;
import static org.quorate.cli.transfer.TestFiles.store;
import static org.quorate.cli.transfer.TestFiles.stored;
import static org.quorate.cli.transfer.TestFiles.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.transfer.Counters;
import org.quorate.cli.transfer.Databases;
import org.quorate.cli.transfer.LocklessWriter;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.StartException;

/** Runs against a stand-in systemctl that starts no process. {@code MigrationTest} has the successful takeover with real nodes. */
@Tag("slow")
class MigrateCommandTest {
    private static final String CHECK_ABSENCE = "usr/lib/quorate/libexec/check-absence";

    @TempDir
    Path root;

    private Path home() {
        return root.resolve("var/lib/quorate");
    }

    private Path pmxcfs() {
        return root.resolve("var/lib/pve-cluster/config.db");
    }

    private void mark(String unit, String... states) throws IOException {
        Files.createDirectories(root.resolve("units/" + unit + ".service"));
        for (var state : states) {
            write(root.resolve("units/" + unit + ".service/" + state), "");
        }
    }

    private void migrate(String... options) throws StartException {
        run(Stream.concat(Stream.of("--replace-proxmox"), Stream.of(options)).toArray(String[]::new));
    }

    private void program(String path, String body) throws IOException {
        Files.setPosixFilePermissions(
                write(root.resolve(path), "#!/bin/sh\n" + body + "\n"), PosixFilePermissions.fromString("rwx------"));
    }

    private void run(String... options) throws StartException {
        quorate(Stream.concat(
                        Stream.of("migrate", "--root", root, "--home", home(), "--timeout", 1), Stream.of(options))
                .toArray());
    }

    @BeforeEach
    void install() throws Exception {
        var systemctl = Files.createDirectories(root.resolve("usr/bin")).resolve("systemctl");
        try (var script = Objects.requireNonNull(getClass().getResourceAsStream("systemctl"))) {
            Files.copy(script, systemctl);
        }
        Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwx------"));
        for (var unit : List.of("corosync", "pve-cluster", "pveproxy")) {
            mark(unit, "active", "enabled");
            write(root.resolve("usr/lib/systemd/system/" + unit + ".service"), "");
        }
        mark("quorate");
        write(root.resolve("etc/corosync/corosync.conf"), configuration("one", 1));
        write(root.resolve("etc/corosync/authkey"), "k".repeat(256));
        Counters.write(Files.createDirectories(root.resolve("var/lib/corosync")).resolve("ringid_1"), 44);
        store(pmxcfs(), Map.of("corosync.conf", configuration("one", 1), "storage.cfg", "of pmxcfs"));
    }

    @Test
    void theDryRunChangesNothing() throws Exception {
        var before = contents(root);
        migrate();
        assertThat(contents(root)).isEqualTo(before);
    }

    @Test
    void forceDoesNotOverrideAWatchdog() throws Exception {
        mark("pve-ha-lrm", "active");
        mark("pacemaker", "active");
        mark("custom", "active");
        write(root.resolve("units/pve-cluster.service/dependents"), "custom.service pveproxy.service");
        Files.createDirectories(root.resolve("run/watchdog-mux.active"));
        Files.delete(root.resolve("etc/corosync/authkey"));
        assertThatThrownBy(() -> migrate("--apply", "--force"))
                .hasMessageContainingAll(
                        "HA stack is active",
                        "watchdog is armed",
                        "pacemaker.service",
                        "would stop custom.service",
                        "authkey");
        assertThat(root.resolve("calls")).doesNotExist();
    }

    @Test
    void haServicesAndMissingCertificatesNeedForce() throws Exception {
        store(pmxcfs(), Map.of("ha/resources.cfg", "vm: 100\n"));
        useQdevice();
        assertThatThrownBy(this::migrate)
                .hasMessageContainingAll("ha/resources.cfg has services", "qdevice-net-node.p12", "--force");
        migrate("--force");
    }

    private void useQdevice() throws IOException {
        write(
                root.resolve("etc/corosync/corosync.conf"),
                configuration("one", 1)
                        .replace(
                                "provider: corosync_votequorum",
                                "provider: corosync_votequorum\ndevice {\nmodel: net\nvotes: 1\nnet {\nhost: 127.0.0.1\n}\n}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"corosync/fail-stop", "pve-cluster/fail-mask", "quorate/fail-start", "quorate/never-responds"})
    void aFailedTakeoverIsUndone(String fault) throws Exception {
        mark(fault.split("/")[0], fault.split("/")[1]);
        var units = contents(root.resolve("units"));
        var database = contents(root.resolve("var/lib/pve-cluster"));

        assertThatThrownBy(() -> migrate("--apply")).hasMessageEndingWith("all steps were undone");

        assertThat(contents(root.resolve("units"))).isEqualTo(units);
        assertThat(contents(root.resolve("var/lib/pve-cluster"))).isEqualTo(database);
        assertThat(contents(home())).doesNotContainKeys("migration", "db/config.db", "etc/corosync.conf");
    }

    /** Interrupts a takeover after the copy, by failing both the start and its undo. */
    private void takeOverWithoutStart() throws Exception {
        mark("quorate", "fail-start", "fail-stop");
        assertThatThrownBy(() -> migrate("--apply"))
                .hasMessageContainingAll("the undo failed", "systemctl start corosync.service");
        assertThat(root.resolve("units/corosync.service/active")).doesNotExist();
        Files.delete(root.resolve("units/quorate.service/fail-start"));
        Files.delete(root.resolve("units/quorate.service/fail-stop"));
    }

    @Test
    void aNodeIsHandedBackWithItsCurrentData() throws Exception {
        var units = contents(root.resolve("units"));
        useQdevice();
        for (var name : TakeoverChecks.QDEVICE_FILES) {
            write(root.resolve("etc/corosync/qdevice/net/nssdb/" + name), name);
        }
        takeOverWithoutStart();
        assertThat(home().resolve("etc/qdevice/qnetd-cacert.crt")).hasContent("qnetd-cacert.crt");
        assertThat(Counters.read(home().resolve("state/ringid_1"))).isEqualTo(44);
        assertThatThrownBy(this::migrate).hasMessageContaining("already taken over");
        store(home().resolve("db/config.db"), Map.of("storage.cfg", "of Quorate"));
        write(home().resolve("etc/corosync.conf"), configuration("one", 2));
        Counters.write(home().resolve("state/ringid_1"), 60);
        write(Path.of(pmxcfs() + "-wal"), "a log of the old database");

        assertThatThrownBy(() -> migrate("--back")).hasMessageContaining("Quorate is not running");
        migrate("--back", "--apply", "--force");

        assertThat(contents(root.resolve("units"))).isEqualTo(units);
        assertThat(Path.of(pmxcfs() + "-wal")).doesNotExist();
        assertThat(stored(pmxcfs(), "storage.cfg")).isEqualTo("of Quorate");
        assertThat(root.resolve("etc/corosync/corosync.conf")).hasContent(configuration("one", 2));
        assertThat(Counters.read(root.resolve("var/lib/corosync/ringid_1"))).isEqualTo(60);
        assertThatThrownBy(() -> migrate("--back", "--force"))
                .hasMessageContaining("pve-cluster.service is already running");
    }

    @Test
    void pmxcfsGetsTheCurrentDataEvenIfItWasMaskedBeforeTheTakeover() throws Exception {
        Files.delete(root.resolve("units/pve-cluster.service/active"));
        mark("pve-cluster", "masked");
        takeOverWithoutStart();
        store(home().resolve("db/config.db"), Map.of("storage.cfg", "of Quorate"));

        migrate("--back", "--apply", "--force");

        assertThat(stored(pmxcfs(), "storage.cfg")).isEqualTo("of Quorate");
        assertThat(root.resolve("units/pve-cluster.service/masked")).exists();
    }

    @Test
    void withoutPmxcfsTheHomeKeepsItsDatabase() throws Exception {
        Files.delete(pmxcfs());
        store(home().resolve("db/config.db"), Map.of("storage.cfg", "of Quorate"));
        takeOverWithoutStart();
        assertThat(stored(home().resolve("db/config.db"), "storage.cfg")).isEqualTo("of Quorate");
    }

    @Test
    void aFailedHandBackIsUndone() throws Exception {
        takeOverWithoutStart();
        store(home().resolve("db/config.db"), Map.of("storage.cfg", "of Quorate"));
        mark("pve-cluster", "fail-start");
        var before = contents(root);

        assertThatThrownBy(() -> migrate("--back", "--apply", "--force")).hasMessageEndingWith("all steps were undone");

        var after = contents(root);
        Stream.of(before, after).forEach(files -> files.remove("calls"));
        assertThat(after).isEqualTo(before);
    }

    @Test
    void theAliasesOfTheCompatPackageAreNeverTouched() throws Exception {
        for (var unit : List.of("corosync", "pve-cluster", "pveproxy")) {
            write(root.resolve("units/" + unit + ".service/alias"), "quorate.service");
        }
        assertThatThrownBy(() -> migrate("--apply")).hasMessageEndingWith("all steps were undone");
        assertThat(Files.readAllLines(root.resolve("calls")))
                .isNotEmpty()
                .allMatch(call -> call.endsWith(" quorate.service"));
        assertThatThrownBy(() -> migrate("--back", "--force"))
                .hasMessageContaining("remove the package quorate-compat");
    }

    @Test
    void aNodeThatWasGivenTheNamesOfTheOriginalsIsHandedBack() throws Exception {
        var units = contents(root.resolve("units"));
        takeOverWithoutStart();
        var links = Files.createDirectories(root.resolve("etc/systemd/system"));
        for (var unit : List.of("corosync", "pve-cluster", "pveproxy")) {
            Files.delete(root.resolve("units/" + unit + ".service/masked"));
        }
        for (var unit : List.of(Unit.COROSYNC, Unit.PMXCFS)) {
            Files.createSymbolicLink(links.resolve(unit), root.resolve("usr/lib/systemd/system/quorate.service"));
        }
        mark("quorate", "active");
        mark("pveproxy", "active", "enabled");
        store(home().resolve("db/config.db"), Map.of("storage.cfg", "of Quorate"));

        program(CHECK_ABSENCE, "echo the watchdog is armed; exit 1");
        assertThatThrownBy(() -> run("--back", "--apply", "--force")).hasMessageContaining("watchdog is armed");
        program(CHECK_ABSENCE, "");
        mark("pve-cluster", "fail-start");
        assertThatThrownBy(() -> run("--back", "--apply", "--force")).hasMessageEndingWith("all steps were undone");
        assertThat(links.resolve(Unit.PMXCFS)).isSymbolicLink();
        assertThatThrownBy(this::run).hasMessageContaining("migrate --back --apply");
        Files.delete(root.resolve("units/pve-cluster.service/fail-start"));

        run("--back", "--apply", "--force");

        assertThat(links).isEmptyDirectory();
        assertThat(contents(root.resolve("units"))).isEqualTo(units);
        assertThat(stored(pmxcfs(), "storage.cfg")).isEqualTo("of Quorate");
    }

    private void installPackages() throws IOException {
        program("usr/bin/dpkg-query", "printf 9.1.6");
        program(CHECK_ABSENCE, "");
        Files.createSymbolicLink(Files.createDirectories(home()).resolve("etc"), root.resolve("etc/corosync"));
        write(root.resolve("etc/default/quorate"), "QUORATE_OPTIONS='--ipc --passive'\nQUORATE_REST=8007\n");
        mark("pve-ha-lrm", "active");
    }

    @Test
    void theChecksLeaveARunningPmxcfsAlone() throws Exception {
        installPackages();
        Files.delete(root.resolve("units/pve-ha-lrm.service/active"));
        try (var writer = new LocklessWriter(pmxcfs())) {
            writer.send("write 5000");
            writer.send("write 1");
            run();
            run("--check-proxmox");
            migrate();
            writer.send("write 5000");
        }
    }

    @Test
    void noDatabaseIsMovedWhilePmxcfsRunsOutsideOfSystemd() throws Exception {
        try (var _ = new LocklessWriter(pmxcfs())) {
            assertThatThrownBy(() -> migrate("--apply"))
                    .hasMessageContainingAll("is in use by", "all steps were undone");
        }
        takeOverWithoutStart();
        try (var _ = new LocklessWriter(pmxcfs())) {
            assertThatThrownBy(() -> migrate("--back", "--apply", "--force"))
                    .hasMessageContainingAll("is in use by", "all steps were undone");
        }
    }

    @Test
    void aProxmoxHostIsOnlyChecked() throws Exception {
        installPackages();
        var before = contents(root);
        run();
        run("--check-proxmox");
        assertThatThrownBy(() -> run("--apply", "--force"))
                .hasMessageContainingAll("apt install quorate-pve", "--replace-proxmox");
        assertThat(contents(root)).isEqualTo(before);

        write(root.resolve("etc/systemd/system/pve-cluster.service.d/20-quorate-pve.conf"), "");
        assertThatThrownBy(() -> run("--back", "--apply")).hasMessageContaining("apt remove quorate-pve");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            usr/bin/dpkg-query                    | printf 10.0.1           | unknown Proxmox VE release
            usr/bin/dpkg-query                    | exit 1                  | pve-cluster is not installed
            usr/lib/quorate/libexec/check-absence | echo no quorum; exit 1  | no quorum
            usr/lib/quorate/libexec/check-absence | exit 1                  | cannot be checked
            var/lib/pve-cluster/config.db         | damaged                 | config.db
            etc/corosync/corosync.conf            | totem {                 | corosync.conf
            etc/corosync/authkey                  | short                   | authkey
            etc/default/quorate                   | QUORATE_OPTIONS="a      | write each setting
            etc/default/quorate                   | QUORATE_OPTIONS=--typo  | --typo
            etc/default/quorate                   | QUORATE_OPTIONS=--local | the engine
            etc/default/quorate                   | QUORATE_JAVA_OPTS=-Xmxx | Java does not start
            etc/default/quorate                   | QUORATE_REST=8006       | belongs to pveproxy
            etc/default/quorate                   | QUORATE_MOUNT=          | needs /etc/pve
            etc/default/quorate                   | QUORATE_HOME=/srv       | needs /var/lib/quorate
            units/quorate.service/active          | yes                     | already running
            units/quorate.service/enabled         | yes                     | systemctl disable quorate
            units/corosync.service/masked         | yes                     | migrate --back
            units/dlm.service/active              | yes                     | dlm.service is active
            """)
    void thePackageRefusesBadInput(String file, String content, String message) throws Exception {
        installPackages();
        program(file, content);
        assertThatThrownBy(() -> run("--check-proxmox")).hasMessageContainingAll(message, "nothing was changed");
    }

    @Test
    void onlyAClusterMemberNeedsTheLocalConfiguration() throws Exception {
        installPackages();
        write(root.resolve("etc/corosync/corosync.conf"), configuration("one", 2));
        assertThatThrownBy(this::run).hasMessageContaining("differs from /etc/pve/corosync.conf");
        Files.delete(pmxcfs());
        store(pmxcfs(), Map.of("storage.cfg", "standalone"));
        run();
    }

    @Test
    void aLinkToTheOwnDatabaseIsRefused() throws Exception {
        var directory = root.resolve("var/lib/pve-cluster");
        Files.move(directory, Files.createDirectories(home()).resolve("db"));
        Files.createSymbolicLink(directory, home().resolve("db"));
        assertThatThrownBy(() -> migrate("--apply", "--force")).hasMessageContaining("is a link to");
        assertThatThrownBy(() -> migrate("--apply", "--force", "--back")).hasMessageContaining("is a link to");
    }

    @Test
    void onlyLaterChangesMayDiffer() throws Exception {
        var migrated = Databases.read(pmxcfs());
        store(pmxcfs(), Map.of("storage.cfg", "later"));
        assertThat(DataCheck.compare(migrated, Databases.read(pmxcfs())))
                .startsWith("1 entries are equal; the cluster has changed 1");
        assertThatThrownBy(() -> DataCheck.compare(migrated, Tree.empty())).hasMessageContaining("is below");
        assertThatThrownBy(() -> DataCheck.compare(migrated, Tree.empty().atLeast(1000)))
                .hasMessageContaining("2 of its entries are missing");
        var other = root.resolve("other.db");
        store(other, Map.of("corosync.conf", "other", "storage.cfg", "other"));
        assertThatThrownBy(() -> DataCheck.compare(migrated, Databases.read(other)))
                .hasMessageContaining("has no later version");
    }
}
