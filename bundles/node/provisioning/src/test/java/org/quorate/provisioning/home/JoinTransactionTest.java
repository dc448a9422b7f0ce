package org.quorate.provisioning.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoinTransactionTest {
    private static final HomeLocker UNLOCKED = () -> () -> {};

    @TempDir
    Path home;

    private void put(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.writeString(home.resolve(name), text);
    }

    private List<String> names(String folder) throws IOException {
        try (var files = Files.list(home.resolve(folder))) {
            return files.map(file -> file.getFileName().toString().replaceAll("\\.[0-9]+\\.bak", ".TIME.bak"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void existingFilesAreBackedUp() throws Exception {
        put("etc/corosync.conf", "old");
        put("db/config.db", "tree");
        put("db/config.db-wal", "last changes");
        put("state/tree-version", "7");
        new JoinTransaction(home).stage("n2", "# new", "key");
        assertThat(home.resolve("etc/corosync.conf")).as("a node may still run").hasContent("old");
        new JoinTransaction(home).complete(UNLOCKED);
        assertThat(names("etc"))
                .containsExactly("authkey", "before-joining", "corosync.conf", "corosync.conf.TIME.bak");
        assertThat(names("db")).containsExactly("config.db.TIME.bak", "config.db.TIME.bak-wal");
        assertThat(names("state")).containsExactly("tree-version.TIME.bak");
        assertThat(home.resolve("etc/corosync.conf")).hasContent("# new");
        assertThat(Files.getPosixFilePermissions(home.resolve("etc/authkey"))).hasSize(2);
    }

    /** The join was interrupted, and the node starts after the deadline. */
    @Test
    void anExpiredInvitationChangesNothing() throws Exception {
        put("db/config.db", "tree");
        new JoinTransaction(home).stage("n2", invitation("n2", 1_700_000_000), "key");
        new JoinTransaction(home).complete(UNLOCKED);
        assertThat(names("etc")).isEmpty();
        assertThat(names("db")).containsExactly("config.db");
    }

    private static String invitation(String node, long end) {
        return "nodelist {\n node {\n  name: %s\n  come_by: %d\n }\n}\n".formatted(node, end);
    }

    /** The files are installed, but no member has seen the node. */
    @Test
    void aJoinThatWasNeverAdmittedIsRolledBack() throws Exception {
        put("db/config.db", "tree");
        put("db/config.db-wal", "last changes");
        var soon = Instant.now().plusSeconds(60).getEpochSecond();
        new JoinTransaction(home).stage("n2", invitation("n2", soon), "key");
        new JoinTransaction(home).complete(UNLOCKED);
        put("db/config.db", "empty");
        put("db/config.db-shm", "of the empty one");
        put("db/history.db", "empty");
        assertThat(new JoinTransaction(home).rollBackIfNotAdmitted(UNLOCKED)).isTrue();
        assertThat(names("etc")).isEmpty();
        assertThat(names("db")).containsExactly("config.db", "config.db-wal");
        assertThat(home.resolve("db/config.db")).hasContent("tree");
        assertThat(new JoinTransaction(home).rollBackIfNotAdmitted(UNLOCKED))
                .as("only once")
                .isFalse();
    }

    @Test
    void anAdmittedJoinIsNotRolledBack() throws Exception {
        put("db/config.db", "tree");
        var soon = Instant.now().plusSeconds(60).getEpochSecond();
        new JoinTransaction(home).stage("n2", invitation("n2", soon), "key");
        new JoinTransaction(home).complete(UNLOCKED);
        put("etc/corosync.conf", invitation("n3", soon)); // n2 has its votes
        assertThat(new JoinTransaction(home).rollBackIfNotAdmitted(UNLOCKED)).isFalse();
        assertThat(names("db")).containsExactly("config.db.TIME.bak");
    }

    /** Another join overlaps, and is still pending after this node has been admitted. */
    @Test
    void theInvitationOfAnotherNodeCausesNoRollback() throws Exception {
        var soon = Instant.now().plusSeconds(60).getEpochSecond();
        new JoinTransaction(home).stage("n2", invitation("n1", soon) + invitation("n2", soon), "key");
        new JoinTransaction(home).complete(UNLOCKED);
        put("etc/corosync.conf", invitation("n1", soon));
        assertThat(new JoinTransaction(home).rollBackIfNotAdmitted(UNLOCKED)).isFalse();
    }

    /** Some files are restored, and some files of the cluster remain. */
    @Test
    void anInterruptedRollbackIsResumed() throws Exception {
        put("etc/returning", "n2\n.7.bak\ndb/config.db\ndb/history.db\n");
        put("etc/authkey", "key");
        put("db/config.db", "tree");
        put("db/history.db", "of the cluster");
        put("db/history.db.7.bak", "former");
        new JoinTransaction(home).complete(UNLOCKED);
        assertThat(names("etc")).isEmpty();
        assertThat(names("db")).containsExactly("config.db", "history.db");
        assertThat(home.resolve("db/history.db")).hasContent("former");
    }

    /** The power failed during the backup, and returned after the deadline. */
    @Test
    void anInterruptedBackupIsRestoredAfterTheDeadline() throws Exception {
        put("etc/joining/corosync.conf", invitation("n2", 1_700_000_000));
        put("etc/before-joining", "n2\n.7.bak\ndb/config.db\ndb/config.db-wal\n");
        put("db/config.db.7.bak", "tree");
        put("db/config.db-wal", "last changes");
        new JoinTransaction(home).complete(UNLOCKED);
        assertThat(names("etc")).isEmpty();
        assertThat(names("db")).containsExactly("config.db", "config.db-wal");
    }

    /** The power fails after the old files were moved, and after the key was. */
    @Test
    void anInterruptedInstallationIsResumed() throws Exception {
        put("etc/joined/corosync.conf", "new");
        put("etc/authkey", "new key");
        new JoinTransaction(home).complete(UNLOCKED);
        assertThat(names("etc")).containsExactly("authkey", "corosync.conf");
        assertThat(home.resolve("etc/authkey")).hasContent("new key");
        assertThat(home.resolve("etc/corosync.conf")).hasContent("new");
    }

    private void putDamagedManifest(String name, String text) throws IOException {
        put(name, text);
        Files.setLastModifiedTime(home.resolve(name), FileTime.from(8, TimeUnit.SECONDS));
    }

    /** Release 0.2.0 lost the manifest's content in a power failure, after it had renamed the first file. */
    @ParameterizedTest
    @ValueSource(strings = {"", "n2\n", "n2\n.7.b", "n2\n.7.bak\ndb/con", "\0\0\0\0"})
    void aJoinWithADamagedManifestIsCompleted(String manifest) throws Exception {
        put("etc/joining/corosync.conf", "# new");
        putDamagedManifest("etc/before-joining", manifest);
        put("db/config.db.7.bak", "tree");
        put("db/config.db-wal", "last changes");
        new JoinTransaction(home).complete(UNLOCKED);
        assertThat(home.resolve("etc/corosync.conf")).hasContent("# new");
        assertThat(home.resolve("db/config.db.7.bak-wal")).hasContent("last changes");
        assertThat(new JoinTransaction(home).rollBackIfNotAdmitted(UNLOCKED)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"before-joining,''", "returning,''", "before-joining,'n2\n.7.bak\n'"})
    void emptyStagedFilesAreDiscardedAndTheOwnFilesRestored(String name, String manifest) throws Exception {
        put("etc/joining/corosync.conf", "");
        putDamagedManifest("etc/" + name, manifest);
        put("db/config.db.7.bak", "tree");
        put("db/config.db-wal", "last changes");
        put("db/history.db.-100.bak", "of an earlier join");
        new JoinTransaction(home).complete(UNLOCKED);
        assertThat(names("etc")).isEmpty();
        assertThat(names("db")).containsExactly("config.db", "config.db-wal", "history.db.-100.bak");
    }

    @Test
    void anInstallationOfEmptyFilesIsRolledBack() throws Exception {
        put("etc/corosync.conf", "");
        put("etc/authkey", "");
        putDamagedManifest("etc/before-joining", "");
        put("db/config.db.7.bak", "tree");
        assertThat(new JoinTransaction(home).rollBackIfNotAdmitted(UNLOCKED)).isTrue();
        assertThat(names("etc")).isEmpty();
        assertThat(home.resolve("db/config.db")).hasContent("tree");
    }

    /** Observes the real calls through the JDK's flight recorder. */
    @Test
    @Tag("slow")
    void eachStepIsDurableBeforeTheNextBegins(@TempDir Path scratch) throws Exception {
        put("db/config.db", "tree");
        put("etc/quorate.json", "{}");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            new JoinTransaction(home).stage("n2", "# new", "key");
            new JoinTransaction(home).complete(UNLOCKED);
            recording.dump(scratch.resolve("events"));
        }
        var synced = RecordingFile.readAllEvents(scratch.resolve("events")).stream()
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> home.relativize(Path.of(event.getString("path"))).toString())
                .map(path -> path.replaceAll("joining[0-9]+", "DRAFT").replaceAll("\\.quorate-.*", "CONTENT"));
        assertThat(synced)
                .containsSubsequence(
                        "etc/DRAFT/CONTENT",
                        "etc/DRAFT/CONTENT",
                        "etc/DRAFT",
                        "etc", // staged
                        "etc/CONTENT",
                        "etc", // the manifest
                        "db", // the backup
                        "etc", // committed
                        "etc",
                        "etc/joined",
                        "etc",
                        "etc/joined",
                        "etc"); // the key, the configuration, the end
    }

    @Test
    void aFailedWriteChangesNothing() throws IOException {
        put("etc/corosync.conf", "old");
        put("etc/authkey", "old key");
        assertThatThrownBy(() -> new JoinTransaction(home).stage("n2", "no text: \uD800", "key"))
                .isInstanceOf(IOException.class);
        assertThat(home.resolve("etc/corosync.conf")).hasContent("old");
        assertThat(names("etc")).containsExactly("authkey", "corosync.conf");
    }

    @Test
    void aKeyWithoutAConfigurationIsNotTakenForACluster() throws Exception {
        put("etc/authkey", "key");
        assertThat(new JoinTransaction(home).problems(false))
                .singleElement()
                .asString()
                .contains("authkey already exists", "move the key away")
                .doesNotContain("pvecm leave");
        assertThatThrownBy(() -> ClusterFiles.check("pvecm create", home)).hasMessageContaining("move the key away");
        put("etc/corosync.conf", "old");
        assertThat(new JoinTransaction(home).problems(false))
                .singleElement()
                .asString()
                .contains("run 'pvecm leave'");
    }
}
