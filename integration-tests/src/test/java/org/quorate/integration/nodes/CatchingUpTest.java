package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with an outdated corosync.conf fetch the newer one and join. */
@Tag("system")
@Tag("safety")
class CatchingUpTest {
    private static final int NETWORK = 84;
    private static final Pattern VERSION = Pattern.compile("config_version: ([0-9]+)");

    @TempDir
    Path directory;

    private static String file(BareMachines machines, int node) throws IOException {
        return Files.readString(machines.home(node).resolve("etc/corosync.conf"));
    }

    /** Returns when n1 and n2 use the changed file. */
    private void change(BareMachines machines, UnaryOperator<String> edit) throws Exception {
        var text = VERSION.matcher(edit.apply(file(machines, 1)))
                .replaceFirst(match -> "config_version: " + (Long.parseLong(match.group(1)) + 1));
        machines.done(
                1,
                "config",
                "apply",
                Files.writeString(directory.resolve("next.conf"), text).toString());
        Await.until("n2 has the file", () -> file(machines, 2).equals(text));
    }

    private static void create(BareMachines machines, String... options) throws Exception {
        machines.done(1, "create", "catch", "--name", "n1", "--link0", machines.address(0, 1));
        machines.start(1, options);
        machines.awaitVotes(1, 1);
    }

    private static String[] rest(BareMachines machines, int node) {
        return new String[] {"--rest", machines.address(0, node) + ":0"};
    }

    /** Lets two running nodes join at once, each through a member. */
    private static void addOverlapping(BareMachines machines, int first, int member, int second) throws Exception {
        machines.start(first);
        machines.start(second);
        machines.awaitAlone(first);
        machines.awaitAlone(second);
        Await.until(
                "the members admit nodes",
                () -> machines.pvecm(1, "token").exitCode() == 0
                        && machines.pvecm(member, "token").exitCode() == 0);
        var other = CompletableFuture.supplyAsync(() -> machines.tryToAdd(second, member), Thread::startVirtualThread);
        machines.add(first);
        assertThat(other.join().exitCode())
                .as("n%d joins: %s", second, other.join())
                .isZero();
        for (int node = 1; node <= second; node++) {
            machines.awaitVotes(node, second);
        }
    }

    private static void createWithN3Off(BareMachines machines) throws Exception {
        create(machines);
        machines.join(2);
        machines.join(3);
        machines.stop(3);
    }

    @Test
    void overlappingJoinsSucceedAndAnOutdatedNodeCanBootFirst() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            create(machines, rest(machines, 1));
            addOverlapping(machines, 2, 1, 3);

            machines.stop(3);
            change(machines, text -> text.replace("secauth: on", "secauth: on\n  token: 4000"));
            change(machines, text -> text.replace("secauth: on", "crypto_cipher: aes128\n  crypto_hash: sha512"));
            machines.stop(2);
            machines.stop(1);
            machines.start(3);
            Await.until("n3 runs", () -> machines.shell(3, "node:state").contains("quorate=no"));
            machines.start(1);
            machines.awaitVotes(3, 3, 2);
            assertThat(file(machines, 3)).isEqualTo(file(machines, 1));
        }
    }

    @Test
    void overlappingJoinsThroughDifferentMembersSucceed() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            create(machines, rest(machines, 1));
            machines.join(2, rest(machines, 2));
            addOverlapping(machines, 3, 2, 4);
        }
    }

    /** The outdated node can form a ring with the other one, and must leave it again. */
    @Test
    void aNodeThatMeetsANewerOneInTheRingRestartsWithItsFile() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            createWithN3Off(machines);
            change(machines, text -> text.replaceAll("ring0_addr: 127\\.84(.*)", "$0\n    ring1_addr: 127.85$1"));
            machines.stop(2);
            machines.stop(1);
            machines.start(3);
            Await.until("n3 runs", () -> machines.shell(3, "node:state").contains("quorate=no"));
            machines.start(1);
            Await.until("n3 has the new link", () -> file(machines, 3).contains("ring1_addr"));
            Await.until("n3 has restarted", () -> machines.output(3).contains("restarting the node"));
            machines.awaitVotes(3, 3, 2);
        }
    }

    @Test
    void aNodeReturnsAfterANodeWasAddedAndExitsAfterItWasRemoved() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            createWithN3Off(machines);
            machines.done(1, "addnode", "n4", "--link0", machines.address(0, 4));
            machines.copyFiles(1, 4);
            machines.start(4);
            machines.awaitVotes(1, 4, 3);
            machines.start(3);
            machines.awaitVotes(3, 4);

            machines.stop(3);
            machines.done(1, "delnode", "n3");
            change(machines, text -> text.replace("secauth: on", "crypto_cipher: aes128\n  crypto_hash: sha512"));
            var before = file(machines, 3);
            machines.start(3);
            machines.awaitEnd(3);
            assertThat(machines.output(3)).contains("n3 was removed from the cluster");
            assertThat(file(machines, 3)).isEqualTo(before);
        }
    }

    @Test
    void anEmptyFileIsRestoredFromTheClusterFileSystem() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            createWithN3Off(machines);
            Files.writeString(machines.home(3).resolve("etc/corosync.conf"), "");
            machines.start(3);
            machines.awaitVotes(3, 3);
        }
    }

    @Test
    void membersOfAnOlderReleaseCannotProvideTheFile() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            machines.install(1, Releases.program("0.2.0"));
            create(machines);
            machines.done(1, "addnode", "n2", "--link0", machines.address(0, 2));
            machines.copyFiles(1, 2);
            machines.done(1, "addnode", "n9", "--link0", machines.address(0, 9));
            machines.start(2);
            machines.awaitEnd(2);
            assertThat(machines.output(2))
                    .contains("config_version of this node is lower", "Connection refused", "copy corosync.conf");
            assertThat(machines.pvecm(1, "status").exitCode())
                    .as("n1 keeps its quorum")
                    .isZero();
        }
    }
}
