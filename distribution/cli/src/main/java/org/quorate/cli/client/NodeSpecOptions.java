package org.quorate.cli.client;

import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Range;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.NodeSpec;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that describe this node in {@code pvecm create} and {@code pvecm add}; a picocli mixin. */
final class NodeSpecOptions {
    @Option(
            names = "--name",
            paramLabel = "NODE",
            description = "Name of this node. Default: the name of the running node, or else the host name.")
    private @Nullable String name;

    @Option(names = "--nodeid", paramLabel = "N", description = "Node ID. Default: the lowest free ID.")
    @Range(min = 1, max = NodeSpec.MAX_ID)
    private @Nullable Integer id;

    @Option(names = "--votes", paramLabel = "N", description = "Votes of this node. Default: 1.")
    private int votes = NodeSpec.DEFAULT_VOTES;

    @Mixin
    private final LinkOptions links = new LinkOptions();

    NodeSpec spec(String command) throws StartException {
        return new NodeSpec(
                Optional.ofNullable(name),
                id == null ? OptionalInt.empty() : OptionalInt.of(id),
                votes,
                links.links(command));
    }
}
