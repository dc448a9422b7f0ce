package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.packages.Containers.Job;

/** Saturates all processors of this machine for ten minutes, or for as long as the property {@code quorate.busy.seconds} says. */
@Tag("system")
@Tag("alone")
class BusySiteTest implements ProtectionCases {
    private static final int SECONDS = Integer.getInteger("quorate.busy.seconds", 600);
    private static final int ROUND_SECONDS = 30;

    /** Writes once a second for one round, and fails with the first write that does. */
    private static final String WRITE = """
            writes=0 longest=0
            while [ $SECONDS -lt %d ]; do
                began=${EPOCHREALTIME/./}
                echo $began >/etc/pve/local/load
                took=$(((${EPOCHREALTIME/./} - began) / 1000))
                writes=$((writes + 1)) longest=$((took > longest ? took : longest))
                sleep 1
            done
            echo "$writes writes, the longest in $longest ms; load average $(cut -d' ' -f1 /proc/loadavg)"
            """.formatted(ROUND_SECONDS);

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private static Site site;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        site = Site.start(directory);
        for (var node : site.nodes()) {
            node.run("rm /etc/systemd/system/quorate.service.d/shared-machine.conf; systemctl daemon-reload");
            node.run("systemctl restart quorate");
        }
        site.awaitHealthy();
    }

    @Override
    public Site site() {
        return site;
    }

    @Test
    void busyGuestsCauseNoMembershipChange() {
        var nodes = site.nodes();
        var first = nodes.getFirst();
        var kernelAllowsIt = first.attempt("setsid --wait sh -c 'echo -1 >/proc/self/autogroup'");
        if (kernelAllowsIt.exitCode() == 0) {
            assertThat(first.run("cat /proc/$(systemctl show -P MainPID quorate)/autogroup"))
                    .endsWith(" nice -10\n");
        }
        var before = ringsAndProcesses();
        // The nodes share this machine's processors, so they also share the busy processes.
        int perNode = Math.ceilDiv(BusyGuests.PER_CORE * Runtime.getRuntime().availableProcessors(), nodes.size());
        try {
            nodes.forEach(node -> node.run(BusyGuests.start(perNode)));
            for (int second = 0; second < SECONDS; second += ROUND_SECONDS) {
                nodes.stream().map(node -> node.start(WRITE)).toList().forEach(Job::output);
            }
            assertThat(nodes)
                    .allSatisfy(node -> assertThat(node.run(BusyGuests.COUNT)).isEqualTo(perNode + "\n"));
        } finally {
            nodes.forEach(node -> node.attempt("systemctl stop 'busy-*'"));
            nodes.forEach(node -> node.attempt("""
                    (cd /proc/$(systemctl show -P MainPID quorate); grep -s . oom_score_adj autogroup cgroup || true)
                    quorate shell -c ring:status
                    journalctl --no-pager -n 40 -u quorate"""));
        }
        assertThat(ringsAndProcesses()).isEqualTo(before);
    }

    private static List<String> ringsAndProcesses() {
        return site.nodes().stream()
                .map(node -> node.run("pvecm status | grep 'Ring ID'; systemctl show -p MainPID quorate"))
                .toList();
    }
}
