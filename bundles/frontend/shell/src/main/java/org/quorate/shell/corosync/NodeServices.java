package org.quorate.shell.corosync;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.felix.service.command.CommandSession;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.ring.RingStatus;
import org.quorate.shell.command.QuorumGuard;
import org.quorate.shell.command.Services;
import org.quorate.spi.command.CommandFailedException;

/** What the programs look at, as far as it is there. */
@Component(service = NodeServices.class)
public final class NodeServices {
    private final Services services;

    /** Called by the component runtime. */
    @Activate
    public NodeServices(BundleContext context) {
        services = new Services(context);
    }

    RingStatus ring() throws CommandFailedException {
        return services.require(ClusterRing.class, "ring").status();
    }

    /** Returns a line for each link whose local address is not bound. */
    String linkProblems() throws CommandFailedException {
        return new TreeMap<>(services.require(ClusterRing.class, "ring").linkProblems())
                .values().stream().map(problem -> problem + "\n").collect(Collectors.joining());
    }

    Quorum quorum() throws CommandFailedException {
        return services.require(Quorum.class, "quorum");
    }

    /** Warns only about a dangerous action, because corosync's programs are silent on success. */
    void guard(CommandSession session, Function<QuorumAdvisor, Impact> action) throws CommandFailedException {
        QuorumGuard.check(
                session,
                services.find(QuorumAdvisor.class).orElse(null),
                false,
                action.andThen(impact -> impact.dangerous() ? impact : Impact.NONE));
    }

    ActiveConfiguration configuration() throws CommandFailedException {
        return services.require(ActiveConfiguration.class, "configuration");
    }

    ClusterConfig cluster() throws CommandFailedException {
        return configuration().cluster();
    }

    ClusterMembers members() throws CommandFailedException {
        return configuration().members();
    }

    /** Of other nodes this node can ask nothing where a daemon has the ring. */
    RingControl control() throws CommandFailedException {
        return services.find(RingControl.class)
                .orElseThrow(
                        () -> new CommandFailedException(
                                "this node does not run the ring itself; if a corosync daemon does, use corosync's own corosync-cfgtool"));
    }

    /** Numeric addresses of a configured node, by link. */
    List<String> addresses(int nodeId) throws CommandFailedException {
        return members().nodes().stream()
                .filter(node -> node.nodeId() == nodeId)
                .flatMap(node -> node.addresses().values().stream())
                .map(address -> address.getAddress().getHostAddress())
                .toList();
    }
}
