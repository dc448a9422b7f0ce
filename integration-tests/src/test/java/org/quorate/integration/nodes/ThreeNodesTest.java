package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator of three nodes sees when files are written and nodes die. */
@Tag("system")
@Tag("safety")
@SharesCluster
class ThreeNodesTest {
    @TempDir
    static Path folder;

    private static TestCluster cluster;

    @BeforeAll
    static void start(TestCluster shared) {
        cluster = shared;
    }

    /** Each test leaves all nodes running. The next one starts with full quorum and without the files of the last. */
    @BeforeEach
    void removeFiles() throws Exception {
        for (int node = 1; node <= 3; node++) {
            cluster.awaitVotes(node, 3);
        }
        for (var name : List.of("hello", "before", "after", "changed")) {
            Await.until(
                    name + " is removed",
                    () -> Files.deleteIfExists(cluster.file(1, name)) || Files.notExists(cluster.file(1, name)));
        }
        Await.until("n1 is writable", () -> Files.exists(Files.writeString(cluster.file(1, "ready"), "ready")));
        assertIdentical(cluster);
    }

    @Test
    void whatIsWrittenOnOneNodeShowsOnAllAndInEachDatabase() throws Exception {
        Files.writeString(cluster.file(1, "hello"), "from n1\n");
        cluster.awaitContent(2, "hello", "from n1\n");
        cluster.awaitContent(3, "hello", "from n1\n");

        Files.createDirectories(cluster.file(2, "some/folder"));
        Files.writeString(cluster.file(2, "some/folder/file.new"), "second");
        Files.writeString(cluster.file(2, "some/folder/file"), "first");
        Files.move(
                cluster.file(2, "some/folder/file.new"),
                cluster.file(2, "some/folder/file"),
                StandardCopyOption.REPLACE_EXISTING);
        cluster.awaitContent(3, "some/folder/file", "second");
        assertThat(cluster.file(2, "some/folder/file.new")).doesNotExist();

        Files.delete(cluster.file(3, "hello"));
        Await.until("hello is gone on n1", () -> Files.notExists(cluster.file(1, "hello")));

        for (int node = 1; node <= 3; node++) {
            assertThat(cluster.home(node).resolve("db/config.db")).exists();
        }
        assertIdentical(cluster);
    }

    @Test
    void whoMakesAChangeReadsAllThatWasAcknowledgedAnywhereBeforeIt() throws Exception {
        Files.createDirectories(cluster.file(1, "priv/lock"));
        for (int i = 0; i < 300; i++) {
            int reader = 1 + (i + 1) % 3;
            Files.writeString(cluster.file(1 + i % 3, "f"), "content " + i);
            var lock = cluster.file(reader, "priv/lock/mine");
            Await.until("the lock is free, and taken", () -> take(lock));
            assertThat(Files.readString(cluster.file(reader, "f"))).isEqualTo("content " + i);
            Files.delete(lock);
        }
    }

    /** As all who use such locks do it: a node may know a moment later than others that one was released. */
    private static boolean take(Path lock) throws IOException {
        try {
            Files.createDirectory(lock);
            return true;
        } catch (FileAlreadyExistsException _) {
            return false;
        }
    }

    @Test
    void survivorsGoOnAndTheLastOneIsReadOnlyAndSaysWhy() throws Exception {
        Files.writeString(cluster.file(1, "before"), "before");
        cluster.kill(3);
        cluster.awaitMembers(1, 2);
        assertThat(cluster.status(1, "Quorate")).isEqualTo("Yes");
        Files.writeString(cluster.file(1, "with two"), "with two");
        cluster.awaitContent(2, "with two", "with two");

        cluster.kill(2);
        cluster.awaitMembers(1, 1);
        assertThat(cluster.pvecm(1, "status").exitCode()).isEqualTo(2);
        assertThat(cluster.status(1, "Quorum")).isEqualTo("2 Activity blocked");
        assertThat(Files.readString(cluster.file(1, "before"))).isEqualTo("before");
        assertThatThrownBy(() -> Files.writeString(cluster.file(1, "alone"), "alone"))
                .isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> Files.writeString(cluster.file(1, "before"), "after"))
                .isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> Files.delete(cluster.file(1, "before"))).isInstanceOf(AccessDeniedException.class);
        assertThat(Files.readString(cluster.file(1, "before"))).isEqualTo("before");

        cluster.restart(2);
        cluster.restart(3);
        cluster.awaitVotes(1, 3);
        Files.writeString(cluster.file(1, "together"), "again");
        cluster.awaitContent(2, "together", "again");
        cluster.awaitContent(3, "together", "again");
        assertIdentical(cluster);
    }

    @Test
    void writesWithForcedQuorumSurviveAMajorityThatBootsFirst() throws Exception {
        Files.writeString(cluster.file(1, "changed"), "before");
        cluster.end(2);
        cluster.end(3);
        cluster.awaitMembers(1, 1);
        assertThat(cluster.pvecm(1, "expected", "1").exitCode()).isZero();
        Await.until("n1 is writable", () -> Files.exists(Files.writeString(cluster.file(1, "new"), "rescued")));
        Files.writeString(cluster.file(1, "changed"), "rescued");
        cluster.kill(1);

        cluster.restart(2);
        cluster.restart(3);
        cluster.awaitVotes(2, 2);
        cluster.restart(1);
        for (int node = 1; node <= 3; node++) {
            cluster.awaitContent(node, "new", "rescued");
            cluster.awaitContent(node, "changed", "rescued");
        }
        assertThat(cluster.shell(2, "tree:status").output()).contains("Phase:").doesNotContain("conflict");
    }

    @Test
    void nothingThatWasAcknowledgedIsLostWhenAllNodesAreKilled() throws Exception {
        for (int i = 0; i < 50; i++) {
            Files.writeString(cluster.file(1 + i % 3, "file " + i), "content " + i);
        }
        for (int node = 1; node <= 3; node++) {
            cluster.kill(node);
        }
        cluster.startAll();
        for (int node = 1; node <= 3; node++) {
            for (int i = 0; i < 50; i++) {
                assertThat(Files.readString(cluster.file(node, "file " + i))).isEqualTo("content " + i);
            }
        }
        assertIdentical(cluster);
    }

    /**
     * Only the first two have the change, and the second has forgotten it: the third must not go on without it.
     * {@code VotesAndTreesTest} is the short case.
     */
    @Test
    void aNodeWithAnOldCopyOfItsDatabaseDoesNotVoteBeforeItHasTheTreeOfTheOthers() throws Exception {
        Files.writeString(cluster.file(2, "before"), "before");
        cluster.kill(2);
        var database = cluster.home(2).resolve("db");
        var copy = Files.createDirectory(folder.resolve("copy"));
        copy(database, copy);
        cluster.restart(2);
        cluster.awaitVotes(1, 3);
        cluster.kill(3);
        cluster.awaitMembers(1, 2);
        Files.writeString(cluster.file(1, "after"), "after");
        cluster.awaitContent(2, "after", "after");
        cluster.kill(1);
        cluster.kill(2);
        copy(copy, database);

        cluster.restart(2);
        cluster.restart(3);
        cluster.awaitMembers(2, 2);
        cluster.awaitVotes(2, 1);
        assertThat(cluster.status(3, "Quorate")).isEqualTo("No");
        assertThat(cluster.pvecm(2, "explain").output())
                .contains("this node casts no votes: its database is an old copy, of version ");

        cluster.restart(1);
        cluster.awaitContent(2, "after", "after");
        cluster.awaitContent(3, "after", "after");
        cluster.awaitVotes(3, 3);
        assertIdentical(cluster);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var old = Files.list(to)) {
            for (var file : old.toList()) {
                Files.delete(file);
            }
        }
        try (var files = Files.list(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void aNodeWithADamagedDatabaseTakesTheTreeOfTheOthersAndKeepsTheDamagedOne() throws Exception {
        Files.writeString(cluster.file(3, "hello"), "from n3\n");
        cluster.awaitContent(1, "hello", "from n3\n");
        cluster.kill(3);
        var database = cluster.home(3).resolve("db/config.db");
        Files.deleteIfExists(database.resolveSibling("config.db-wal")); // it may have all pages
        Files.writeString(database, "no database any more ".repeat(500));
        cluster.restart(3);
        cluster.awaitContent(3, "hello", "from n3\n");
        var kept = database.resolveSibling("config.db.damaged");
        Await.until("the damaged file is kept aside", () -> Files.exists(kept));
        assertThat(kept).content().startsWith("no database any more");
        assertIdentical(cluster);
        cluster.kill(3);
        cluster.restart(3);
        cluster.awaitContent(3, "hello", "from n3\n");
        assertThat(cluster.log(3)).containsOnlyOnce("config.db: rewritten");
    }

    private static void assertIdentical(TestCluster cluster) throws IOException {
        for (int node = 2; node <= 3; node++) {
            int other = node;
            Await.until(
                    "n1 and n" + node + " are identical",
                    () -> cluster.tree(other).equals(cluster.tree(1)));
        }
        assertThat(cluster.tree(1)).isNotEmpty();
    }
}
