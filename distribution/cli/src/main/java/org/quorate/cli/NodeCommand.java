package org.quorate.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Commands;
import org.quorate.cli.options.HomeOption;
import org.quorate.launcher.DropIn;
import org.quorate.launcher.NodeProgram;
import org.quorate.launcher.NodeRequest;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate node}. */
@Command(
        header = "Run one node in the foreground.",
        description =
                "A node without a configuration file is standalone until 'pvecm create' or 'pvecm add' makes it a cluster member.")
final class NodeCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorate node";
    private static final Pattern LISTEN = Pattern.compile("([0-9A-Fa-f.:]+:)?[0-9]{1,5}");

    @Option(
            names = "--home",
            paramLabel = "DIR",
            description = "Home directory of the node. It is created if it does not exist. Default: $QUORATE_HOME.")
    private @Nullable Path home;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Cluster configuration. Default: etc/corosync.conf in the home directory.")
    private @Nullable Path config;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of this node in the node list.")
    private @Nullable String name;

    @Option(names = "--mount", paramLabel = "DIR", description = "Mount the cluster file system on this directory.")
    private @Nullable Path mount;

    @Option(
            names = "--rest",
            paramLabel = "[ADDR:]PORT",
            description = "Serve the REST API, usually on port 8006. Other nodes join through it.")
    private @Nullable String rest;

    @Option(
            names = "--ssh",
            paramLabel = "[ADDR:]PORT",
            description = "Serve the node's shell over SSH to the users of the cluster.")
    private @Nullable String ssh;

    @Option(
            names = "--metrics",
            paramLabel = "[ADDR:]PORT",
            description = "Serve /metrics, /livez and /readyz over plain HTTP, without authentication.")
    private @Nullable String metrics;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            completionCandidates = Engines.class,
            description = "totem runs the ring in this process, corosync uses the corosync daemon of this machine,"
                    + " and local runs the node without its cluster. Default: totem.")
    private @Nullable String engine;

    @Option(names = "--local", description = "Same as --engine local.")
    private boolean local;

    @Option(
            names = "--safe-mode",
            description = "Start without plugins, and with the built-in version of every bundle.")
    private boolean safeMode;

    @Option(
            names = "--ipc",
            description = "Serve the sockets of corosync and pmxcfs to their client programs, such as Pacemaker.")
    private boolean ipc;

    @Option(
            names = "--passive",
            description =
                    "Leave HA, fencing, guests, replication, the firewall and metric servers to other daemons, such as those of Proxmox VE.")
    private boolean passive;

    @Option(
            names = "--proxmox",
            description = "Run below Proxmox VE's daemons: --ipc, --passive, and the start-up rules of pmxcfs."
                    + " The package quorate-pve sets this option.")
    private boolean proxmox;

    @Option(
            names = "--features",
            paramLabel = "LIST",
            description = "Features to run, separated by commas: core, default, or names from 'quorate feature list'."
                    + " Default: default, which is every feature that needs no other option.")
    private String features = "default";

    /** The values that the shell completes for {@code --engine}. */
    static final class Engines implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return NodeRequest.ENGINES.iterator();
        }
    }

    /**
     * Runs the command.
     *
     * @param optionsFile the file from which the Debian package added arguments; an error in the arguments names it
     */
    static int run(List<String> arguments, @Nullable String optionsFile) throws StartException {
        if (optionsFile != null) {
            try {
                Commands.parse(PROGRAM, new NodeCommand(), arguments).request();
            } catch (StartException e) {
                var lines = new ArrayList<>(e.lines());
                lines.add("check QUORATE_OPTIONS and the other variables in " + optionsFile
                        + ", which add options to this command");
                throw new StartException(e.exitCode(), lines);
            }
        }
        return Commands.run(PROGRAM, new NodeCommand(), arguments);
    }

    @Override
    public Integer call() throws StartException {
        return NodeProgram.run(Distribution.directory(), request());
    }

    NodeRequest request() throws StartException {
        return new NodeRequest(
                HomeOption.resolve(PROGRAM, home),
                Optional.ofNullable(config),
                Optional.ofNullable(name),
                Optional.ofNullable(mount),
                listenAddress("--rest", rest),
                listenAddress("--ssh", ssh),
                listenAddress("--metrics", metrics),
                engine(),
                safeMode,
                dropIn(),
                List.of(features.strip().split("\\s*,\\s*", -1)));
    }

    private DropIn dropIn() throws StartException {
        if (proxmox && (config != null || !engine().orElse(NodeRequest.LOCAL).equals(NodeRequest.LOCAL))) {
            throw StartException.usage("quorate node: with --proxmox, the database selects the configuration and the"
                    + " engine; omit --config and --engine");
        }
        if (proxmox && Stream.of(rest, ssh, metrics).anyMatch(port -> port != null && port.matches("(.*:)?8006"))) {
            throw StartException.usage("quorate node: port 8006 belongs to pveproxy; choose another one, such as 8007");
        }
        return new DropIn(ipc || proxmox, passive || proxmox, proxmox);
    }

    private Optional<String> engine() throws StartException {
        if (engine == null) {
            return local ? Optional.of(NodeRequest.LOCAL) : Optional.empty();
        }
        if (!NodeRequest.ENGINES.contains(engine)) {
            throw StartException.usage("quorate node: --engine: found " + engine + ", must be one of "
                    + String.join(", ", NodeRequest.ENGINES));
        }
        if (local && !engine.equals(NodeRequest.LOCAL)) {
            throw StartException.usage(
                    "quorate node: --local conflicts with --engine " + engine + "; give only one of them");
        }
        return Optional.of(engine);
    }

    private static Optional<String> listenAddress(String option, @Nullable String text) throws StartException {
        if (text != null && !LISTEN.matcher(text).matches()) {
            throw StartException.usage("quorate node: " + option + ": found " + text
                    + ", must be a port or ADDRESS:PORT; port 0 selects any free port");
        }
        return Optional.ofNullable(text);
    }
}
