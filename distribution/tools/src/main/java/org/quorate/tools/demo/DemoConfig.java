package org.quorate.tools.demo;

/** Generates the demo's {@code corosync.conf}. */
final class DemoConfig {
    private DemoConfig() {}

    static String text(int nodes, String transport, DemoNet net) {
        var text = new StringBuilder("""
                # Written by 'quorate demo'. An ordinary corosync.conf: see corosync.conf(5).
                totem {
                    version: 2
                    cluster_name: demo
                    config_version: 1
                    transport: %s
                    # Encryption is off on loopback only. Enable it on a real network.
                    crypto_cipher: none
                    crypto_hash: none
                    # Token timeout in milliseconds. The default is 3000; with 1000 a node
                    # failure is detected within two to three seconds.
                    token: 1000
                    # Hold the token after one idle rotation. The default of 30 is required with corosync
                    # nodes in the ring; with Quorate nodes only, a lower value saves CPU time.
                    seqno_unchanged_const: 1
                }

                nodelist {
                """.formatted(transport));
        for (int node = 1; node <= nodes; node++) {
            text.append("""
                        node {
                            name: n%d
                            nodeid: %d
                            quorum_votes: 1
                            ring0_addr: %s
                        }
                    """.formatted(node, node, net.address(node)));
        }
        text.append("""
                }

                quorum {
                    provider: corosync_votequorum
                """);
        if (nodes == 2) {
            text.append("""
                        # Either node is quorate alone, but a cold start waits for both.
                        two_node: 1
                    """);
        }
        text.append("""
                }

                logging {
                    to_stderr: no
                    to_syslog: no
                    timestamp: on
                }
                """);
        return text.toString();
    }
}
