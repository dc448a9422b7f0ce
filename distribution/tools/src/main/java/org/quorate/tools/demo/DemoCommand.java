package org.quorate.tools.demo;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Range;
import org.quorate.launcher.StartException;
import org.quorate.launcher.Transports;
import org.quorate.tools.TransportNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code quorate demo}. */
@Command(
        header = "Run a cluster on this machine.",
        description = {
            "Starts each node as a separate process with its own loopback address. Ctrl-C stops all nodes.",
            "Starting again in the same directory reuses the configuration and the data."
        })
public final class DemoCommand implements Callable<Integer> {
    private static final String DEFAULT_DIRECTORY = "run/demo";

    private final Path distribution;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes, 1 to 32. Default: 3, or the size of the existing demo.")
    @Range(min = 1, max = 32)
    private @Nullable Integer nodes;

    @Option(
            names = "--transport",
            paramLabel = "NAME",
            completionCandidates = TransportNames.class,
            description = "Transport of a new demo: ${COMPLETION-CANDIDATES}. Default: udpu.")
    private String transport = Transports.NAMES.getFirst();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for the nodes. Default: " + DEFAULT_DIRECTORY + ".")
    private Path directory = Path.of(DEFAULT_DIRECTORY).toAbsolutePath();

    @Option(
            names = "--no-mount",
            description = "Do not mount the cluster file system. Mounting requires root and /dev/fuse.")
    private boolean noMount;

    @Option(
            names = "--features",
            paramLabel = "LIST",
            description =
                    "Comma-separated features of the nodes, as for 'quorate node'. For core alone, add --no-rest.")
    private @Nullable String features;

    @Option(names = "--no-rest", description = "Do not start the REST API and the web console.")
    private boolean noRest;

    @Option(names = "--metrics", description = "Serve metrics on port " + DemoMetrics.PORT + " of each node's address.")
    private boolean metrics;

    @Option(
            names = "--guests",
            description = "In a new demo, start a small VM, migrate it live, and kill its node. Requires QEMU.")
    private boolean guests;

    @Option(names = "--detach", description = "Exit when the cluster is quorate and leave the nodes running.")
    private boolean detach;

    @Option(names = "--stop", description = "Stop the nodes and guests of the demo in DIR.")
    private boolean stop;

    /** Creates the command for the distribution in the given directory. */
    public DemoCommand(Path distribution) {
        this.distribution = distribution;
    }

    @Override
    public Integer call() throws StartException {
        return DemoProgram.run(distribution, options());
    }

    DemoOptions options() throws StartException {
        return new DemoOptions(
                nodes == null ? OptionalInt.empty() : OptionalInt.of(nodes),
                Transports.checked("quorate demo", transport),
                Optional.ofNullable(features),
                directory,
                !noMount,
                !noRest,
                metrics,
                guests,
                detach,
                stop);
    }
}
