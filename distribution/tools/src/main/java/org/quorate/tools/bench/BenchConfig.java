package org.quorate.tools.bench;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/** Generates the {@code corosync.conf} of the Quorate nodes. The peer uses the same token timeout and encryption. */
final class BenchConfig {
    private BenchConfig() {}

    /**
     * Returns the content of the file.
     *
     * @param tokenMillis {@code totem.token}; empty to omit the key
     * @param second maps a node to its address on link 1; empty for a single link
     */
    static String text(
            Network network,
            int port,
            TransportSettings transportSettings,
            Timers timers,
            OptionalInt tokenMillis,
            List<Integer> nodes,
            Optional<IntFunction<String>> second) {
        var text = new StringBuilder("""
                # Written by 'quorate bench'. An ordinary corosync.conf: see corosync.conf(5).
                totem {
                    version: 2
                    cluster_name: bench
                    config_version: 1
                    transport: %s
                    crypto_cipher: %s
                    crypto_hash: %s%s%s
                    interface {
                        linknumber: 0
                        mcastport: %d
                    }%s
                }

                nodelist {
                """.formatted(
                        transportSettings.transport(),
                        transportSettings.cipher(),
                        transportSettings.hash(),
                        tokenMillis.isPresent() ? "\n    token: " + tokenMillis.getAsInt() : "",
                        timers == Timers.TUNED ? "\n    seqno_unchanged_const: 1" : "",
                        port,
                        second.isEmpty() ? "" : """

                    interface {
                        linknumber: 1
                        mcastport: %d
                    }""".formatted(port + 1)));
        for (int node : nodes) {
            text.append("""
                        node {
                            name: n%d
                            nodeid: %d
                            quorum_votes: 1
                            ring0_addr: %s%s
                        }
                    """.formatted(
                            node,
                            node,
                            network.address(node),
                            second.map(address -> "\n            ring1_addr: " + address.apply(node))
                                    .orElse("")));
        }
        return text.append("""
                }

                quorum {
                    provider: corosync_votequorum
                }

                logging {
                    to_stderr: no
                    to_syslog: no
                    timestamp: on
                }
                """).toString();
    }
}
