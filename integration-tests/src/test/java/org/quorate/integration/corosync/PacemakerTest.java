package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Requires;

/** Debian's Pacemaker on three Quorate nodes, without a corosync daemon. */
@Tag("system")
class PacemakerTest {
    private static final Duration BOUND = Duration.ofMinutes(3);

    /** Pacemaker can decide to reboot its machine, so sysrq is covered here and {@link #startPacemaker} drops the capability. */
    private static final String PREPARATION = DropInTest.PRIVATE_DIRECTORIES + """
            ; set -e
            hostname n%d
            [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
            for d in /var/lib/pacemaker /var/log; do mount -t tmpfs tmpfs $d; done
            install -d -o hacluster -g haclient /var/lib/pacemaker/cib /var/lib/pacemaker/pengine /var/lib/pacemaker/cores /var/log/pacemaker""";

    private final List<QuorateNode> nodes = new ArrayList<>();
    private final Map<QuorateNode, Process> pacemakers = new HashMap<>();

    @TempDir
    Path folder;

    @Test
    void aResourceMovesWhenItsNodeIsKilled() throws Exception {
        Peers.assume();
        Requires.programs("pacemakerd", "crm_mon", "setpriv");
        try (var network = new Network(MixedCluster.nextNetwork(), 3)) {
            try {
                start(network);
                exercise();
            } finally {
                nodes.forEach(this::kill);
            }
        }
    }

    private void start(Network network) throws IOException {
        for (int id = 1; id <= 3; id++) {
            var node = new QuorateNode(network, id, Files.createDirectories(folder.resolve("n" + id)));
            nodes.add(node);
            Configuration.of(network).withToken(3000).write(node.folder());
            node.startAfter(PREPARATION.formatted(id), "--ipc");
        }
        for (var node : nodes) {
            Await.within(
                    BOUND,
                    "n" + node.id() + " is quorate",
                    () -> node.sees(3)
                            && node.inMounts("corosync-quorumtool", "-s").exitCode() == 0);
            startPacemaker(node);
        }
    }

    private void startPacemaker(QuorateNode node) throws IOException {
        pacemakers.put(
                node,
                new ProcessBuilder(node.inside("setpriv", "--bounding-set", "-sys_boot", "pacemakerd", "-f"))
                        .redirectErrorStream(true)
                        .redirectOutput(node.folder().resolve("pacemaker.out").toFile())
                        .start());
    }

    private void exercise() throws IOException {
        var first = nodes.getFirst();
        awaitStatus(first, "partition with quorum.*Online: \\[ n1 n2 n3 \\]");
        new Command(first.inside("crm_attribute", "-t", "crm_config", "-n", "stonith-enabled", "-v", "false")).output();
        new Command(first.inside(
                        "cibadmin",
                        "-C",
                        "-o",
                        "resources",
                        "-X",
                        "<primitive id=\"d\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>"))
                .output();
        awaitStatus(first, "Started n1");
        assertThat(first.inMounts("corosync-cfgtool", "-H").output())
                .as("Pacemaker vetoes a shutdown")
                .contains("Could not shutdown");

        kill(first);
        awaitStatus(nodes.getLast(), "Online: \\[ n2 n3 \\].*OFFLINE: \\[ n1 \\].*Started n[23]");
        assertThat(nodes.subList(1, 3))
                .filteredOn(node -> node.inMounts("sh", "-c", "ls /run/Dummy-d.state /run/*/Dummy-d.state 2>/dev/null")
                        .output()
                        .contains("Dummy"))
                .hasSize(1);
    }

    private static void awaitStatus(QuorateNode node, String pattern) {
        var expected = Pattern.compile(pattern, Pattern.DOTALL);
        try {
            Await.within(
                    BOUND,
                    "crm_mon shows " + pattern,
                    () -> expected.matcher(node.inMounts("crm_mon", "-1").output())
                            .find());
        } catch (AssertionError e) {
            throw new AssertionError(
                    node.inMounts("sh", "-c", "crm_mon -1; tail -n 80 /var/log/pacemaker/pacemaker.log")
                            .output(),
                    e);
        }
    }

    /** Kills all processes of a machine, Pacemaker first, so that it does not react. */
    private void kill(QuorateNode node) {
        var pacemaker = pacemakers.remove(node);
        if (pacemaker != null) {
            Command.of("sh", "-c", "kill -STOP " + pacemaker.pid()).run();
            pacemaker.descendants().forEach(ProcessHandle::destroyForcibly);
            pacemaker.destroyForcibly().onExit().join();
        }
        node.kill();
    }
}
