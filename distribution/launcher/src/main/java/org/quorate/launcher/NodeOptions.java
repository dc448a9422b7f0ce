package org.quorate.launcher;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.node.mode.PassiveMode;

/**
 * The effective options of one start of a node.
 *
 * @param rest where the REST API listens; empty if it is disabled
 * @param ssh where the SSH shell listens; empty if it is disabled
 * @param metrics where the metrics and health endpoints listen; empty if they are disabled
 * @param engine what orders messages and counts votes: the node's own ring, a corosync daemon, or the local engine
 * @param alone whether the node has no configuration yet, and uses the local engine until it joins a cluster
 * @param pinned whether options fix the configuration or engine, so that the node does not become standalone when its file is removed
 * @param safeMode whether the node runs only the bundles of the distribution
 */
record NodeOptions(
        HomeDirectories home,
        Path config,
        Optional<String> name,
        Optional<Path> mount,
        Optional<String> rest,
        Optional<String> ssh,
        Optional<String> metrics,
        String engine,
        boolean alone,
        boolean pinned,
        boolean safeMode,
        DropIn dropIn) {
    static NodeOptions of(NodeRequest request) {
        var home = new HomeDirectories(request.home());
        boolean pinned = request.engine().isPresent() || request.config().isPresent();
        boolean alone = !pinned && Files.notExists(home.defaultConfig());
        return new NodeOptions(
                home,
                request.config().orElse(home.defaultConfig()),
                new NodeName(home).resolve(request.name()),
                request.mount(),
                request.rest(),
                request.ssh(),
                request.metrics(),
                request.engine().orElse(alone ? NodeRequest.LOCAL : NodeRequest.TOTEM),
                alone,
                pinned,
                request.safeMode(),
                request.dropIn());
    }

    /** Returns these options for a node that was renamed. */
    NodeOptions withName(String next) {
        return new NodeOptions(
                home, config, Optional.of(next), mount, rest, ssh, metrics, engine, alone, pinned, safeMode, dropIn);
    }

    /** Returns these options for a cluster member. */
    NodeOptions withEngine(String next) {
        return new NodeOptions(home, config, name, mount, rest, ssh, metrics, next, false, pinned, safeMode, dropIn);
    }

    /** Returns these options for a standalone node, whose bundles must not find a leftover {@code corosync.conf}. */
    NodeOptions standalone() {
        var absent = Files.exists(config) ? home.run().resolve("corosync.conf") : config;
        return new NodeOptions(
                home, absent, name, mount, rest, ssh, metrics, NodeRequest.LOCAL, true, pinned, safeMode, dropIn);
    }

    /** Where its servers listen, if that is one address. */
    Optional<String> address() {
        return rest.or(() -> ssh)
                .filter(listen -> listen.contains(":"))
                .map(listen -> listen.substring(0, listen.lastIndexOf(':')))
                .filter(address -> !InetAddress.ofLiteral(address).isAnyLocalAddress());
    }

    /** Whether this node has a ring of its own, for which it needs the addresses of the configuration. */
    boolean hasOwnRing() {
        return engine.equals(NodeRequest.TOTEM);
    }

    /** Whether it takes part in a cluster, and so needs a valid configuration. */
    boolean isInCluster() {
        return !engine.equals(NodeRequest.LOCAL) && !engine.equals(PassiveMode.NO_ENGINE);
    }
}
