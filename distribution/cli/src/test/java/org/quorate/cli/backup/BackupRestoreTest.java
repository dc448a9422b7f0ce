package org.quorate.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.cli.transfer.TestFiles.configuration;
import static org.quorate.cli.transfer.TestFiles.contents;
import static org.quorate.cli.transfer.TestFiles.quorate;
import static org.quorate.cli.transfer.TestFiles.store;
import static org.quorate.cli.transfer.TestFiles.stored;
import static org.quorate.cli.transfer.TestFiles.unpack;
import static org.quorate.cli.transfer.TestFiles.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.transfer.Counters;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.StartException;

@Tag("slow")
class BackupRestoreTest {
    private static final String KEY = "k".repeat(256);

    @TempDir
    Path directory;

    private Path home = Path.of("");
    private Path archive = Path.of("");

    /** As in the package, {@code etc} is a link. */
    @BeforeEach
    void createHomeAndBackup() throws Exception {
        home = Files.createDirectory(directory.resolve("home"));
        archive = directory.resolve("n1.tar.gz");
        Files.createSymbolicLink(home.resolve("etc"), Files.createDirectory(directory.resolve("corosync")));
        write(home.resolve("etc/corosync.conf"), configuration("one", 1));
        Files.setPosixFilePermissions(
                write(home.resolve("etc/authkey"), KEY), PosixFilePermissions.fromString("r--------"));
        for (var name : new String[] {
            "etc/quorate.json",
            "etc/qdevice/qnetd-cacert.crt",
            "state/ssh_host_key",
            "state/tree-lineage",
            "state/rrd/n1",
            "state/rollout/" + "a".repeat(120) + ".jar",
            "deploy/plugin.jar",
            "log/quorate.log"
        }) {
            write(home.resolve(name), "saved");
        }
        Counters.write(home.resolve("state/ringid_1"), 8);
        store(home.resolve("db/config.db"), Map.of("storage.cfg", "saved"));
        quorate("backup", "--home", home, archive);
    }

    private long mark(Path of) throws IOException {
        return Counters.read(of.resolve("state/tree-version"));
    }

    @Test
    void aNewMachineGetsEverythingAndDoesNotVoteWithIt() throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(archive)))
                .isEqualTo("rw-------");
        var fresh = directory.resolve("fresh");
        quorate("restore", "--home", fresh, archive);

        for (var name : new String[] {"etc", "deploy", "state/rollout"}) {
            assertThat(contents(fresh.resolve(name))).isEqualTo(contents(home.resolve(name)));
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(fresh.resolve("etc/authkey"))))
                .isEqualTo("r--------");
        assertThat(stored(fresh.resolve("db/config.db"), "storage.cfg")).isEqualTo("saved");
        assertThat(contents(fresh.resolve("state")))
                .containsKeys("ssh_host_key", "ringid_1")
                .doesNotContainKeys("tree-lineage", "rrd/n1");
        assertThat(mark(fresh)).isEqualTo(Tree.MAX_VERSION);
    }

    @Test
    void theHistoryIncludesWhatIsOnlyInItsLog() throws Exception {
        var second = directory.resolve("second.tar.gz");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + home.resolve("db/history.db"));
                var statement = connection.createStatement()) {
            statement.execute("PRAGMA journal_mode=WAL");
            statement.execute("CREATE TABLE t AS SELECT 'latest change' AS c");
            quorate("backup", "--home", home, second);
        }
        assertThat(unpack(second).get("db/history.db")).contains("latest change");
    }

    private void advance() throws Exception {
        store(home.resolve("db/config.db"), Map.of("storage.cfg", "later"));
        write(home.resolve("etc/corosync.conf"), configuration("one", 2));
        Files.delete(home.resolve("etc/authkey"));
        write(home.resolve("etc/authkey"), "new" + KEY);
        write(home.resolve("deploy/later.jar"), "later");
        write(home.resolve("state/ssh_host_key"), "later");
        Counters.write(home.resolve("state/ringid_1"), 40);
        Counters.write(home.resolve("state/tree-version"), 40_000_000_007L);
    }

    @Test
    void aMemberKeepsItsCountersAndItsNewerConfiguration() throws Exception {
        advance();
        quorate("restore", "--home", home, archive);

        assertThat(stored(home.resolve("db/config.db"), "storage.cfg")).isEqualTo("saved");
        assertThat(mark(home)).isEqualTo(40_000_000_007L);
        assertThat(Counters.read(home.resolve("state/ringid_1"))).isEqualTo(40);
        assertThat(home.resolve("etc")).isSymbolicLink();
        assertThat(contents(home))
                .containsEntry("etc/corosync.conf", configuration("one", 2))
                .containsEntry("etc/authkey", "new" + KEY)
                .containsEntry("state/ssh_host_key", "saved")
                .containsKey("state/rrd/n1")
                .doesNotContainKeys("deploy/later.jar", "state/tree-lineage");
        assertThat(FileTrees.children(home.resolve("backup"))).singleElement().satisfies(kept -> {
            assertThat(stored(kept.resolve("db/config.db"), "storage.cfg")).isEqualTo("later");
            assertThat(kept.resolve("deploy/later.jar")).exists();
        });
    }

    @Test
    void theFilesOfCorosyncPackagesInEtcStayAsTheyAre() throws Exception {
        var names = new String[] {"etc/qnetd/nssdb/key4.db", "etc/uidgid.d/user", "etc/qdevice/net/nssdb/key4.db"};
        write(home.resolve(names[0]), "saved");
        var second = directory.resolve("second.tar.gz");
        quorate("backup", "--home", home, second);
        for (var name : names) {
            write(home.resolve(name), "later");
        }

        quorate("restore", "--home", home, second);
        quorate("restore", "--home", home, "--shared", archive);

        for (var name : names) {
            assertThat(home.resolve(name)).hasContent("later");
        }
        assertThat(home.resolve("etc/qdevice/qnetd-cacert.crt")).hasContent("saved");
    }

    @Test
    void aWholeClusterGoesBackExceptForItsRingNumbers() throws Exception {
        advance();
        quorate("restore", "--home", home, "--cluster", archive);

        assertThat(mark(home))
                .isEqualTo(Databases.read(home.resolve("db/config.db")).version());
        assertThat(Counters.read(home.resolve("state/ringid_1"))).isEqualTo(40);
        assertThat(contents(home))
                .containsEntry("etc/corosync.conf", configuration("one", 1))
                .containsEntry("etc/authkey", KEY);
    }

    @Test
    void aWholeClusterDoesNotGoBackWhileServicesMayRun() throws Exception {
        var database = home.resolve("db/config.db");
        store(database, Map.of("nodes/n1/lxc/100.conf", ""));
        var withGuest = directory.resolve("guest.tar.gz");
        quorate("backup", "--home", home, withGuest);
        FileTrees.delete(home.resolve("db"));
        Files.createDirectory(home.resolve("db"));
        var boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        var status =
                "{\"boot\":\"%s\",\"results\":{\"%s\":{\"state\":\"running\"},\"ocf:idle\":{\"state\":\"stopped\"}}}";
        store(
                database,
                Map.of(
                        "nodes/n2/lxc/100.conf", "",
                        "nodes/n1/lrm_status", status.formatted(boot, "ocf:here"),
                        "nodes/n2/lrm_status", status.formatted("other", "ocf:there")));

        assertThatThrownBy(() -> quorate("restore", "--home", home, "--cluster", withGuest))
                .hasMessageContainingAll("(ocf:here)", "(100 on n2)", "nothing was changed");
        quorate("restore", "--home", home, "--cluster", "--force", withGuest);
        assertThat(stored(database, "storage.cfg")).isEqualTo("saved");
    }

    @Test
    void anotherNodeTakesOnlyWhatIsShared() throws Exception {
        advance();
        Files.move(home.resolve("state/ringid_1"), home.resolve("state/ringid_2"));
        assertThatThrownBy(() -> quorate("restore", "--home", home, archive))
                .hasMessageContainingAll("backup is of node 1", "--shared");
        quorate("restore", "--home", home, "--cluster", "--shared", archive);

        assertThat(stored(home.resolve("db/config.db"), "storage.cfg")).isEqualTo("saved");
        assertThat(contents(home))
                .containsEntry("etc/authkey", KEY)
                .containsEntry("state/ssh_host_key", "later")
                .containsKeys("deploy/later.jar", "state/ringid_2")
                .doesNotContainKey("state/ringid_1");
    }

    @Test
    void anotherClusterNeedsForce() throws Exception {
        write(home.resolve("etc/corosync.conf"), configuration("two", 9));
        assertRefused(archive, "belongs to cluster two");
        quorate("restore", "--home", home, "--force", archive);
        assertThat(home.resolve("etc/corosync.conf")).hasContent(configuration("one", 1));
        assertThat(mark(home)).isEqualTo(Tree.MAX_VERSION);
    }

    private void assertRefused(Path file, String reason) throws IOException {
        var before = contents(directory);
        assertThatThrownBy(() -> quorate("restore", "--home", home, file))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(reason);
        var after = contents(directory);
        before.remove("home/run/lock");
        after.remove("home/run/lock");
        assertThat(after).isEqualTo(before);
    }

    private Path repack(Consumer<Map<String, String>> change) throws IOException {
        var files = unpack(archive);
        change.accept(files);
        var changed = directory.resolve("changed.tar.gz");
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(changed)))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (var file : files.entrySet()) {
                var kind = file.getKey().endsWith("link") ? TarConstants.LF_SYMLINK : TarConstants.LF_NORMAL;
                var entry = new TarArchiveEntry(file.getKey(), kind, true);
                entry.setSize(file.getValue().length());
                tar.putArchiveEntry(entry);
                tar.write(file.getValue().getBytes(ISO_8859_1));
                tar.closeArchiveEntry();
            }
        }
        return changed;
    }

    @Test
    void anArchiveThatDiffersFromItsManifestChangesNothing() throws Exception {
        assertRefused(
                repack(files -> files.put("deploy/plugin.jar", "SAVED")),
                "deploy/plugin.jar does not match its digest");
        assertRefused(repack(files -> files.remove("etc/authkey")), "etc/authkey is missing");
        assertRefused(repack(files -> files.put("deploy/extra.jar", "")), "is not in the manifest");
        assertRefused(repack(files -> files.remove(Manifest.NAME)), "does not begin with manifest.json");
        assertRefused(repack(files -> files.put(Manifest.NAME, "{\"format\": 2}")), "has format 2");
        assertRefused(repack(files -> files.put(Manifest.NAME, "{\"format\": 1}")), "manifest.json is invalid");
    }

    @Test
    void pathsOutsideTheHomeAndLinksAreRefused() throws Exception {
        for (var name : new String[] {"../outside", "etc/../../outside", directory + "/outside", "run/lock", "etc"}) {
            assertRefused(repack(files -> files.put(name, "")), "is outside the directories");
        }
        assertRefused(repack(files -> files.put("etc/link", "")), "is a link");
    }

    @Test
    void aTruncatedOrCorruptFileChangesNothing() throws Exception {
        var bytes = Files.readAllBytes(archive);
        var damaged = directory.resolve("damaged.tar.gz");
        for (int length : new int[] {0, 5, bytes.length / 2, bytes.length - 1}) {
            assertRefused(Files.write(damaged, Arrays.copyOf(bytes, length)), "is damaged");
        }
        bytes[bytes.length - 6] ^= 1;
        assertRefused(Files.write(damaged, bytes), "is damaged");
        assertThatThrownBy(() -> quorate("restore", "--verify", damaged)).hasMessageContaining("is damaged");
    }

    @Test
    void backupRefusesUnsuitablePaths() throws Exception {
        assertThatThrownBy(() -> quorate("backup", "--home", home, archive)).hasMessageContaining("already exists");
        assertThatThrownBy(() -> quorate("backup", "--home", home, directory.resolve("corosync/b.tar.gz")))
                .hasMessageContaining("is being saved");
        assertThatThrownBy(() -> quorate("backup", "--home", directory, directory.resolve("b")))
                .hasMessageContaining("has no db/config.db");
        write(home.resolve("etc/leaving"), "");
        assertThatThrownBy(() -> quorate("backup", "--home", home, directory.resolve("b")))
                .hasMessageContaining("unfinished");
    }

    @Test
    void aKeyOutsideTheHomeIsSavedToo() throws Exception {
        var key = write(directory.resolve("elsewhere"), "other" + KEY);
        write(
                home.resolve("etc/corosync.conf"),
                configuration("one", 1).replace("secauth: on", "secauth: on\nkeyfile: " + key));
        var second = directory.resolve("second.tar.gz");
        quorate("backup", "--home", home, second);
        assertThat(unpack(second)).containsEntry("etc/keyfile.copy", "other" + KEY);
    }
}
