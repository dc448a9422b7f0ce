package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real nodes with {@code two_node} and {@code wait_for_all: 0}, and no fence device. */
@Tag("system")
@Tag("safety")
class TwoNodeHaTest {
    private static final int NETWORK = 88;

    @TempDir
    Path folder;

    private BareMachines machines;
    private FileServices services;

    @BeforeEach
    void start() throws Exception {
        machines = new BareMachines(folder, NETWORK);
        services = new FileServices(folder);
        for (int node = 1; node <= 2; node++) {
            services.install(node, machines.home(node), "\"monitor.seconds\": 1");
            Files.writeString(machines.home(node).resolve("etc/corosync.conf"), """
                    totem {
                      version: 2
                      cluster_name: pair
                      config_version: 1
                      transport: udpu
                    }
                    nodelist {
                      node {
                        name: n1
                        nodeid: 1
                        ring0_addr: %s
                      }
                      node {
                        name: n2
                        nodeid: 2
                        ring0_addr: %s
                      }
                    }
                    quorum {
                      provider: corosync_votequorum
                      two_node: 1
                      wait_for_all: 0
                    }
                    """.formatted(
                            machines.address(0, 1), machines.address(0, 2)));
            machines.start(node);
        }
        machines.awaitVotes(1, 2);
    }

    @AfterEach
    void stop() {
        machines.close();
    }

    private void awaitStatus(int node, String pattern) {
        Await.match(pattern, () -> machines.shell(node, "ha:status"));
    }

    /** Repeats a command that prints nothing until the node accepts it. */
    private void order(int node, String command) {
        Await.match("\\A\\s*\\z", () -> machines.shell(node, command));
    }

    private void writeRules(String strict) {
        var rules = "node-affinity: only\n\tresources ocf:b\n\tnodes n1\n\t" + strict + " 1\n";
        Await.until("the rules are written", () -> {
            machines.shell(1, "tree:put ha/rules.cfg '" + rules + "'");
            return machines.shell(2, "tree:cat ha/rules.cfg").contains(strict);
        });
    }

    @Test
    void aServiceNeverRunsOnBothNodes() throws Exception {
        aHalfStartedServiceIsStoppedBeforeItMoves();
        aNodeThatStartsAloneWaitsForTheOtherToBeFenced();
        aSeparatedNodeWaitsForTheOperator();
    }

    private void aHalfStartedServiceIsStoppedBeforeItMoves() throws Exception {
        Files.createFile(services.machine(1).resolve("a.start-fails"));
        var stopFails = Files.createFile(services.machine(1).resolve("a.stop-fails"));
        order(1, "ha:add ocf:a agent=test:File state=stopped");
        awaitStatus(1, "n1 online, n2 online.*ocf:a +stopped ");
        order(1, "ha:set ocf:a state=started");
        awaitStatus(1, "ocf:a +error +n1 .*n1 cannot stop it");
        assertThat(services.runsOn("a")).containsExactly(1);

        Files.delete(stopFails);
        order(1, "ha:set ocf:a state=disabled");
        awaitStatus(1, "ocf:a +stopped ");
        order(1, "ha:set ocf:a state=started");
        awaitStatus(1, "ocf:a +started +n2 ");
        assertThat(services.runsOn("a")).containsExactly(2);
    }

    private void aNodeThatStartsAloneWaitsForTheOtherToBeFenced() throws Exception {
        writeRules("strict");
        order(1, "ha:add ocf:b agent=test:File");
        awaitStatus(2, "ocf:b +started +n1 ");
        writeRules("stirct");
        awaitStatus(2, "'stirct' is unknown.*the last valid rules stay active");

        machines.kill(2);
        machines.kill(1);
        Files.delete(services.machine(2).resolve("a"));
        machines.start(2);
        awaitStatus(
                2,
                "startup fencing: .*'quorate fence ack n1'.*ocf:a +request_start +n2 .*waiting for startup fencing of n1");
        assertThat(services.runsOn("a")).isEmpty();

        Files.delete(services.machine(1).resolve("b"));
        machines.shell(2, "fence:ack n1");
        awaitStatus(2, "ocf:a +started +n2 .*ocf:b +recovery .*there is no node that may run it");
        assertThat(services.runsOn("b")).isEmpty();
    }

    private void aSeparatedNodeWaitsForTheOperator() throws Exception {
        var suspended =
                "HA is suspended: the services belong to the cluster of n1, n2.*quorate ha adopt.*ocf:a +ignored";
        machines.stop(2);
        Files.delete(services.machine(2).resolve("a"));
        Files.delete(machines.home(2).resolve("etc/corosync.conf"));
        machines.start(2, "--local");
        awaitStatus(2, suspended);
        machines.shell(2, "tree:rm corosync.conf");
        order(2, "tree:rm nodes/n1/lrm_status");
        machines.stop(2);

        machines.done(2, "create", "pair", "--name", "n2", "--link0", machines.address(0, 2));
        machines.start(2);
        machines.awaitVotes(2, 1);
        awaitStatus(2, suspended);
        assertThat(services.runsOn("a")).isEmpty();

        Await.match("ocf:b was removed from HA and is stopped", () -> machines.shell(2, "ha:remove ocf:b"));
        order(2, "ha:adopt");
        // The adopted plan already says "started", so the status does not show when the service has been started again.
        Await.until("the service runs on n2", () -> services.runsOn("a").equals(List.of(2)));
        awaitStatus(2, "ocf:a +started +n2 ");
        assertThat(machines.shell(2, "ha:adopt")).contains("there is nothing to adopt");
    }
}
