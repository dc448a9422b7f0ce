package org.quorate.firewall.service;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.KnownNodes;
import org.quorate.events.EventLog;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.firewall.rules.Login;
import org.quorate.firewall.rules.Site;
import org.quorate.ring.ClusterRing;

/** Connects the enforcer to the ring, the machine and the event log, of which the first and the last may be absent. */
record NodeSurroundings(KnownNodes nodes, Supplier<Optional<ClusterRing>> ring, Supplier<Optional<EventLog>> events)
        implements Enforcer.Surroundings {
    private static final System.Logger LOG = System.getLogger(NodeSurroundings.class.getName());
    private static final Duration MARGIN = Duration.ofSeconds(3);

    @Override
    public Set<String> reachable() {
        var reachable = new TreeSet<String>();
        ring.get()
                .map(ClusterRing::status)
                .ifPresent(status -> nodes.members().nodes().stream()
                        .filter(node -> node.nodeId() != status.localNodeId()
                                && status.members().contains(node.nodeId()))
                        .forEach(node -> {
                            reachable.add("node " + node.name());
                            status.links().stream()
                                    .filter(link -> link.nodeId() == node.nodeId() && link.connected())
                                    .forEach(link -> reachable.add("link " + link.link() + " to " + node.name()));
                        }));
        return reachable;
    }

    @Override
    public List<Login> logins(Site site) throws IOException {
        return Machine.logins(site);
    }

    @Override
    public Duration detectionTime() {
        return nodes instanceof ActiveConfiguration active
                ? MARGIN.plusMillis(active.cluster().totem().tokenMillis())
                        .plusMillis(active.cluster().totem().consensusMillis())
                : MARGIN;
    }

    @Override
    public Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }

    @Override
    public void report(Occurrence event) {
        LOG.log(
                event.severity() == Severity.INFO ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
                event.message());
        events.get().ifPresent(log -> log.record(event));
    }
}
