package org.quorate.cluster.operations;

import java.util.Optional;
import java.util.function.Function;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterNodes;
import org.quorate.config.KnownNodes;
import org.quorate.node.demand.Demands;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;

/** Looks up a service for each call, so that an operation depends only on what it uses. Thread safe. */
record ClusterServices(Demands demands) {
    private static final String STANDALONE = "this node is not in a cluster; create or join one";

    <T> Optional<T> find(Class<T> type) {
        return demands.find(type);
    }

    /** Returns a service that every node has, unless its bundle is stopped. */
    <T> T core(Class<T> type, String name) {
        return find(type).orElseThrow(() -> new OperationException(OperationException.Kind.UNAVAILABLE, stopped(name)));
    }

    /** Returns a service that only the members of a cluster have. */
    <T> T ofMember(Class<T> type, String name, OperationException.Kind refusal) {
        return find(type)
                .orElseThrow(() -> new OperationException(refusal, isStandalone() ? STANDALONE : stopped(name)));
    }

    <T> T ofFeature(Class<T> type, String feature) {
        return find(type).orElseThrow(() -> OperationException.unavailable(feature));
    }

    ClusterNodes nodes() {
        return ofMember(ClusterNodes.class, "cluster file system", OperationException.Kind.MISSING);
    }

    ActiveConfiguration configuration() {
        return ofMember(ActiveConfiguration.class, "configuration", OperationException.Kind.MISSING);
    }

    Quorum quorum() {
        return core(Quorum.class, "quorum");
    }

    /** Returns the configuration in use; empty on a standalone node. */
    Optional<ClusterConfig> cluster() {
        return find(ActiveConfiguration.class).map(ActiveConfiguration::cluster);
    }

    ClusterConfig requireCluster() {
        return ofMember(ActiveConfiguration.class, "configuration", OperationException.Kind.NO_CLUSTER)
                .cluster();
    }

    /** Shows what a command will do to the quorum, and asks at a terminal if that is dangerous. */
    void confirm(OperationContext context, boolean confirmed, Function<QuorumAdvisor, Impact> action)
            throws CommandFailedException {
        QuorumWarning.check(
                find(QuorumAdvisor.class).map(action).orElse(Impact.NONE), confirmed, context::warn, context::confirm);
    }

    boolean isStandalone() {
        return find(KnownNodes.class)
                .filter(nodes -> nodes.clusterName().isEmpty())
                .isPresent();
    }

    private static String stopped(String name) {
        return "the " + name + " service is not available on this node; check 'quorate bundle list' and the node's log";
    }
}
