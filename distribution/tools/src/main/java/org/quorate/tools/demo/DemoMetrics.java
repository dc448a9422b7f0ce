package org.quorate.tools.demo;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.launcher.StartException;

/**
 * Where the nodes of a demo serve metrics: each on its own loopback address, so that the targets stay the same after a restart.
 *
 * @param addresses {@code ADDRESS:PORT} by node name; empty without {@code --metrics}
 */
record DemoMetrics(Map<String, String> addresses) {
    static final DemoMetrics NONE = new DemoMetrics(Map.of());
    static final int PORT = 9664;

    static DemoMetrics of(DemoCluster cluster) throws StartException {
        var addresses = new LinkedHashMap<String, String>();
        try {
            var entries =
                    ClusterConfig.load(cluster.nodes().getFirst().config()).nodes();
            for (var node : cluster.nodes()) {
                var rings = entries.get(node.number() - 1).ringAddresses();
                addresses.put(node.name(), rings.values().iterator().next() + ":" + PORT);
            }
        } catch (ConfigurationException e) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    e.problems().stream().map(Problem::toString).toList());
        }
        return new DemoMetrics(addresses);
    }

    /** Returns the additional arguments of {@code quorate node}. */
    List<String> arguments(DemoNode node) {
        var address = addresses.get(node.name());
        return address == null ? List.of() : List.of("--metrics", address);
    }

    void print(PrintStream out) {
        if (!addresses.isEmpty()) {
            out.println("Metrics (also /livez and /readyz?verbose):");
            addresses.values().forEach(address -> out.println("  http://" + address + "/metrics"));
        }
    }
}
