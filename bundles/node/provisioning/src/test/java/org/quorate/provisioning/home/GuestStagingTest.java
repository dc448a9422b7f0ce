package org.quorate.provisioning.home;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.store.Durability;
import org.quorate.support.StagedGuests;

class GuestStagingTest {
    private static final HomeLocker UNLOCKED = () -> () -> {};
    private static final String VM = "nodes/n2/qemu-server/100.conf";

    private final Path home;
    private final JoinTransaction join;
    private final StagedGuests staged;

    GuestStagingTest(@TempDir Path home) {
        this.home = home;
        join = new JoinTransaction(home);
        staged = new GuestStaging(home).staged();
    }

    private void store(Map<String, String> files) throws Exception {
        var items = new LinkedHashMap<String, TreeItem>();
        for (var directory : List.of("nodes", "nodes/n2", "nodes/n2/qemu-server")) {
            items.put(directory, new TreeItem(directory, 1, null));
        }
        files.forEach((path, text) -> items.put(path, new TreeItem(path, 1, text.getBytes(UTF_8))));
        var database = Files.createDirectories(home.resolve("db")).resolve("config.db");
        Files.deleteIfExists(database);
        try (var file = TreeFile.open(database)) {
            file.commit(
                    TreeImport.of(Tree.empty(), List.copyOf(items.values()), new ArrayList<>())
                            .changes(),
                    Durability.POWER);
        }
    }

    private static String invitation(Instant deadline) {
        return "nodelist {\n  node {\n    name: n2\n    come_by: " + deadline.getEpochSecond() + "\n  }\n}\n";
    }

    @Test
    void theGuestsAreStagedAsTheyAreWhenTheNodeHasStopped() throws Exception {
        store(Map.of(VM, "name: early\n"));
        join.stage("n2", "# new", "key", true);
        store(Map.of(VM, "name: late\n"));
        join.complete(UNLOCKED);

        assertThat(home.resolve("db/config.db")).doesNotExist();
        assertThat(staged.text(VM)).contains("name: late\n");
    }

    @Test
    void anInstallationThatEndedAfterTheDatabaseHadMovedKeepsTheStagedGuests() throws Exception {
        store(Map.of(VM, "name: a\n"));
        join.stage("n2", "# new", "key", true);
        new GuestStaging(home).stage("n2");
        new PreJoinBackup(home, false).create("n2");
        join.complete(UNLOCKED);

        assertThat(staged.text(VM)).contains("name: a\n");
    }

    @Test
    void aJoinWithoutTheFlagStagesNothingAndNamesTheFlag() throws Exception {
        store(Map.of(VM, "name: a\n"));
        assertThat(join.problems(true)).isEmpty();
        assertThat(join.problems(false)).singleElement().asString().contains("(100)", "--keep-guests", "TIME.bak");
        join.stage("n2", "# new", "key");
        join.complete(UNLOCKED);
        assertThat(staged.exists()).isFalse();
    }

    @Test
    void aRollbackLeavesOnlyTheOldDatabase() throws Exception {
        store(Map.of(VM, "name: a\n"));
        join.stage("n2", invitation(Instant.now().plusSeconds(3600)), "key", true);
        join.complete(UNLOCKED);
        assertThat(staged.exists()).isTrue();

        assertThat(join.rollBackIfNotAdmitted(UNLOCKED)).isTrue();
        assertThat(staged.exists()).isFalse();
        assertThat(HomeDatabase.of(home).find(VM)).isNotNull();
    }

    @Test
    void anExpiredInvitationDiscardsGuestsThatWereStagedBeforeAPowerFailure() throws Exception {
        store(Map.of(VM, "name: a\n"));
        join.stage("n2", invitation(Instant.EPOCH), "key", true);
        new GuestStaging(home).stage("n2");
        join.complete(UNLOCKED);

        assertThat(staged.exists()).isFalse();
        assertThat(HomeDatabase.of(home).find(VM)).isNotNull();
    }

    @Test
    void onlyTheMarkedDatabaseRefreshesTheStagedGuests() throws Exception {
        store(Map.of(VM, "name: early\n"));
        new GuestStaging(home).stage("n2");
        store(Map.of(VM, "name: late\n", "nodes/n2/keep-guests", "joining"));
        new GuestStaging(home).refresh();
        assertThat(staged.text(VM)).contains("name: late\n");

        store(Map.of());
        new GuestStaging(home).refresh();
        assertThat(staged.text(VM)).contains("name: late\n");
    }
}
