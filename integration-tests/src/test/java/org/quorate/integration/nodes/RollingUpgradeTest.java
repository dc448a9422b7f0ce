package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of a release node by node, while a client writes and an HA service runs. */
@Tag("system")
@Tag("safety")
class RollingUpgradeTest {
    private static final int NETWORK = 88;
    private static final List<Integer> NODES = List.of(1, 2, 3);

    /** How a release treats the tokens of {@code root@pam} that have no privilege separation. */
    private enum Tokens {
        HAVE_ROOT_ACCESS,
        NEED_A_GRANT
    }

    /** The files whose write was acknowledged. Each contains its own name. */
    private final List<String> written = new ArrayList<>();

    @TempDir
    Path folder;

    @Test
    void fromTheLastRelease() throws Exception {
        upgradeFrom(Releases.program("0.3.0"), Tokens.NEED_A_GRANT);
    }

    @Test
    void fromRelease020() throws Exception {
        upgradeFrom(Releases.program("0.2.0"), Tokens.HAVE_ROOT_ACCESS);
    }

    @Test
    void fromTheFirstRelease() throws Exception {
        upgradeFrom(Releases.program("0.1.0"), Tokens.HAVE_ROOT_ACCESS);
    }

    private void upgradeFrom(Program previous, Tokens tokens) throws Exception {
        var services = new FileServices(folder);
        try (var machines = new BareMachines(folder, NETWORK)) {
            for (int node : NODES) {
                machines.install(node, previous);
                services.install(node, machines.home(node), "");
            }
            machines.done(1, "create", "upgrade", "--name", "n1", "--link0", machines.address(0, 1));
            machines.start(1);
            machines.awaitVotes(1, 1);
            machines.join(2);
            machines.join(3);
            machines.shell(1, "ha:add ocf:web agent=test:File");
            machines.shell(1, "tree:mkdir priv");
            createRootToken(machines, "first");
            checkCluster(machines, services, "released");

            // The lowest node is the HA master, so this order has a master of each release over nodes of the other.
            for (int node : List.of(2, 1, 3)) {
                upgradeWhileWriting(machines, node, node % NODES.size() + 1);
                checkCluster(machines, services, "upgraded" + node);
                checkRootAccess(machines, node, tokens);
            }
        }
    }

    private static void createRootToken(BareMachines machines, String secret) throws Exception {
        assertThat(machines.shell(
                        1,
                        "tree:put user.cfg 'token:root@pam!ci:0:0::'; tree:put priv/token.cfg 'root@pam!ci " + secret
                                + "'"))
                .isEmpty();
    }

    /** Only the first upgrade, that of n2, gives the grant, and only to a token that had root access. */
    private static void checkRootAccess(BareMachines machines, int upgraded, Tokens tokens) throws Exception {
        boolean granted = upgraded == 2 && tokens == Tokens.HAVE_ROOT_ACCESS;
        var token = machines.shell(upgraded, "json (user:token show root@pam ci)");
        assertThat(token).contains("privsep");
        assertThat(token.contains("root-access")).as(token).isEqualTo(granted);
        if (granted) {
            Await.match(
                    "root@pam!ci has kept its root access",
                    () -> Program.ofDistribution()
                            .run("doctor", "--home", machines.home(2).toString())
                            .output());
            createRootToken(machines, "second");
        }
    }

    private void upgradeWhileWriting(BareMachines machines, int node, int writer) throws Exception {
        var done = new AtomicBoolean();
        var writes = new FutureTask<>(() -> {
            var acknowledged = new ArrayList<String>();
            for (int i = 0; !done.get(); i++) {
                var name = "during" + node + "-" + i;
                if (write(machines, writer, name)) {
                    acknowledged.add(name);
                }
            }
            return acknowledged;
        });
        Thread.ofVirtual().start(writes);
        try {
            machines.stop(node);
            Await.until("two nodes accept a write", () -> write(machines, writer, "without" + node));
            written.add("without" + node);
            machines.install(node, Program.ofDistribution());
            machines.start(node);
            machines.awaitVotes(node, NODES.size());
        } finally {
            done.set(true);
        }
        assertThat(writes.get()).as("acknowledged writes during the upgrade").isNotEmpty();
        written.addAll(writes.get());
    }

    private static boolean write(BareMachines machines, int node, String name)
            throws IOException, InterruptedException {
        return machines.shell(node, "tree:put %1$s %1$s".formatted(name)).isEmpty();
    }

    private void checkCluster(BareMachines machines, FileServices services, String step) throws Exception {
        for (int node : NODES) {
            machines.awaitVotes(node, NODES.size());
            var name = step + "-n" + node;
            Await.until("n" + node + " accepts a write", () -> write(machines, node, name));
            written.add(name);
            machines.shell(node, "status:write " + name);
        }
        for (int node : NODES) {
            var readAll = written.stream().map(name -> "; tree:cat " + name).collect(Collectors.joining());
            assertThat(machines.shell(node, "tree:sync" + readAll).lines())
                    .as("%s: n%d", step, node)
                    .containsExactlyElementsOf(written);
            assertThat(machines.shell(node, "tree:snapshots"))
                    .as("%s: n%d", step, node)
                    .doesNotContain("lost");
            Await.until(step + ": n" + node + " has the log entries of all nodes", () -> {
                var log = machines.shell(node, "status:log");
                return NODES.stream().allMatch(author -> log.contains(step + "-n" + author));
            });
        }
        for (int node : NODES) {
            Await.match("ocf:web +started", () -> machines.shell(node, "ha:status"));
            machines.shell(node, "ha:relocate ocf:web n" + node);
            Await.match("ocf:web +started +n" + node, () -> machines.shell(node, "ha:status"));
            Await.until(
                    step + ": the service runs on n" + node,
                    () -> services.runsOn("web").contains(node));
            assertThat(services.runsOn("web")).as(step).containsExactly(node);
        }
    }
}
