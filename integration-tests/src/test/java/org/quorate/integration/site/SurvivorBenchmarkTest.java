package org.quorate.integration.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints how soon the survivor of two nodes writes again after it has the QDevice's vote; see {@code docs/benchmark.md}. It asserts no times. */
@Tag("system")
class SurvivorBenchmarkTest extends OnTwoNodeSite {
    private static final int RUNS = 5;

    /** Several writers, so that changes are under way when the peer fails. Each logs when its acknowledged writes ended. */
    private static final String WRITERS = """
            for writer in 1 2 3 4; do
                while [ -e /root/writing ]; do
                    if echo x 2>/dev/null >/etc/pve/load$writer; then echo $EPOCHREALTIME >>/root/writes; else sleep 0.01; fi
                done &
            done
            wait""";

    /** Prints the milliseconds from the last time that the node became quorate alone to the next write, once there is one. */
    private static final String DELAY = """
            vote=$(journalctl -u quorate -o short-unix --since @$(cat /root/since) | awk '/quorum: ring .*nodes 1: quorate/ {time = $1} END {print time}')
            [ -z "$vote" ] || sort -n /root/writes | awk -v vote=$vote '$1 > vote {printf "%d ms\\n", ($1 - vote) * 1000; exit}'""";

    @Test
    void writesResumeAfterTheVote() {
        measure("power cut", Node::cutPower);
        measure("shutdown", Node::powerOff);
    }

    private void measure(String name, Consumer<Node> failure) {
        var delays = new ArrayList<Long>();
        for (int run = 0; run < RUNS; run++) {
            n1.run("touch /root/writing; rm -f /root/writes");
            var writers = n1.start(WRITERS);
            n1.await("wc -l </root/writes", "^[0-9]{3}");
            n1.run("date +%s >/root/since");
            failure.accept(n2);
            n1.await(DELAY, "^[0-9]+ ms");
            delays.add(Long.parseLong(n1.run(DELAY).replace("ms", "").strip()));
            n1.run("rm /root/writing");
            writers.awaitExit();
            site.recover();
        }
        delays.sort(null);
        System.out.printf(
                "survivor: %s: writes resume %d ms after the vote (median of %s)%n",
                name, delays.get(RUNS / 2), delays);
        assertThat(n1.run("journalctl -u quorate")).doesNotContain("rejoining in");
    }
}
