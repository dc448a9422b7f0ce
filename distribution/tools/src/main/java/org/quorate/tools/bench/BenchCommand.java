package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Range;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.tools.TransportNames;
import org.quorate.tools.bench.BenchOptions.Part;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code quorate bench}. */
@Command(
        header = "Measure a cluster on this machine, optionally compared with corosync.",
        description = {
            "Starts a temporary cluster, prints progress to standard error and the results to standard output. If a part fails, the others continue on a new cluster, and the exit code is 1.",
            "Without a peer, the comparison uses results recorded on another machine, where they exist. A peer requires root and the Debian packages corosync, libcpg-dev, gcc and iproute2. The parts files, idle, latency, cold, warm, updates, outage and scale add libsqlite3-dev. Packet loss, failover, outage, ha and scale add nftables; ha also needs fence-agents and resource-agents.",
            "The parts idle (memory and CPU at rest), latency (5 writes per second), cold (the first creates), warm (creates after a warm-up), updates (latency, rate and disk writes of locked file updates), gc (pauses under write load), outage (a machine vanishes), ha (a service is recovered) and join (an empty node fetches 127 MiB) share a separate cluster with default timers. The part scale measures start, rest, creates, updates, a rolling restart and an outage of one system at a time. The part guests measures lists, operations, rest and a restart with thousands of guests."
        })
public final class BenchCommand implements Callable<Integer> {
    private static final Pattern WATCHDOG =
            Pattern.compile("\"watchdog(:[^\"]*)?\"(?!\\s*:\\s*\"\")", Pattern.CASE_INSENSITIVE);
    private static final String COMMAND = "quorate bench";
    static final String SHIPPED_SCRIPTS = "share/peer-scripts";
    private static final String PEER = "--peer or --peer-scripts DIR";
    private static final int MAX_SIZE_BYTES = 1_000_000;

    /** A ring is not expected to stay up under more loss. */
    private static final int MAX_LOSS_PERCENT = 30;

    private final Path distribution;

    @Option(
            names = "--only",
            paramLabel = "PARTS",
            completionCandidates = PartNames.class,
            description =
                    "Comma-separated parts to measure: ${COMPLETION-CANDIDATES}. Default: ring, files, start, failure, and failover with knet in namespaces.")
    private @Nullable String only;

    // Each node is a process of more than 100 MB.
    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes, 2 to 32. Default: 3.")
    @Range(min = 2, max = 32)
    private int nodes = BenchOptions.DEFAULT_NODES;

    @Option(
            names = "--features",
            paramLabel = "LIST",
            description =
                    "Comma-separated features of the nodes, as for 'quorate node'. Give the option twice to compare two lists in idle, latency, cold, warm, updates and scale.")
    private List<String> features = new ArrayList<>();

    @Option(
            names = "--guests",
            paramLabel = "N",
            description =
                    "Number of guests in the part guests, with a fifth as many users, HA resources and firewall rules. Default: 5000.")
    @Range(min = 100, max = 10_000)
    private int guests = 5000;

    @Option(names = "--seconds", paramLabel = "T", description = "Duration of each rate measurement. Default: 4.")
    @Range(min = 1, max = 3600)
    private int seconds = 4;

    @Option(
            names = "--sizes",
            paramLabel = "LIST",
            description = "Comma-separated message sizes in bytes. Default: 64,1024,16384,65536.")
    private String sizes = "64,1024,16384,65536";

    @Option(names = "--repeat", paramLabel = "N", description = "Repeat the benchmark and report medians. Default: 1.")
    @Range(min = 1, max = 100)
    private int repeat = 1;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for the nodes; it is kept. Default: a temporary directory.")
    private @Nullable Path directory;

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Option(names = "--settings", paramLabel = "FILE", description = "Use FILE as etc/quorate.json on each node.")
    private @Nullable Path settings;

    // The maximum is low because the benchmark waits only a minute for a new ring.
    @Option(
            names = "--token",
            paramLabel = "MS",
            description =
                    "Token timeout (totem.token), 1000 to 10000. Default: 1000, but unset for the parts with default timers.")
    @Range(min = 1000, max = 10_000)
    private @Nullable Integer tokenMillis;

    @Option(
            names = "--transport",
            paramLabel = "NAME",
            completionCandidates = TransportNames.class,
            description = "Transport: ${COMPLETION-CANDIDATES}. Default: udpu.")
    private String transport = TransportSettings.DEFAULT.transport();

    @Option(
            names = "--crypto",
            paramLabel = "CIPHER/HASH",
            description = "Encryption, such as aes256/sha256. With a peer it requires knet. Default: none.")
    private String crypto = TransportSettings.NONE;

    @Option(names = "--peer", description = "Also measure corosync, using the scripts in " + SHIPPED_SCRIPTS + ".")
    private boolean peer;

    @Option(names = "--peer-scripts", paramLabel = "DIR", description = "Like --peer, but use the scripts in DIR.")
    private @Nullable Path peerScripts;

    @Option(
            names = "--in-namespaces",
            description = "Run Quorate in the peer's network namespaces. This is the default with a peer.")
    private boolean inNamespaces;

    @Option(names = "--on-loopback", description = "Run Quorate on loopback addresses even with a peer.")
    private boolean onLoopback;

    @Option(
            names = "--loss",
            paramLabel = "LIST",
            description =
                    "Also measure throughput at these comma-separated packet loss percentages, 1 to 30. Requires a peer.")
    private @Nullable String losses;

    @Option(
            names = "--store-jars",
            paramLabel = "DIR",
            description = "Directory with jetcd-core and its dependencies, for --only stores.")
    private @Nullable Path storeJars;

    /** Lists the values of {@code --only}. */
    static final class PartNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Part.values()).map(Part::text).iterator();
        }
    }

    /** Creates the command for the distribution in the given directory. */
    public BenchCommand(Path distribution) {
        this.distribution = distribution;
    }

    @Override
    public Integer call() throws StartException {
        return BenchProgram.run(distribution, options());
    }

    /** Checks that the options are consistent with each other. */
    BenchOptions options() throws StartException {
        Optional<Path> scripts = Optional.ofNullable(
                peerScripts == null && peer
                        ? distribution.resolve(SHIPPED_SCRIPTS).toAbsolutePath()
                        : peerScripts);
        if (inNamespaces && scripts.isEmpty()) {
            throw usage("--in-namespaces needs " + PEER + ": the peer scripts create the namespaces");
        }
        if (inNamespaces && onLoopback) {
            throw usage("--in-namespaces and --on-loopback are mutually exclusive");
        }
        boolean namespaces = scripts.isPresent() && !onLoopback;
        if (losses != null && !namespaces) {
            throw usage("--loss needs " + PEER + ", and no --on-loopback: packet loss is injected in namespaces");
        }
        var transportSettings = TransportSettings.of(COMMAND, transport, crypto, scripts.isPresent());
        var parts = parts(namespaces && transportSettings.hasLinks());
        if (parts.contains(Part.STORES) && (!namespaces || storeJars == null || nodes != BenchOptions.DEFAULT_NODES)) {
            throw usage("--only stores needs " + PEER + ", --store-jars DIR, three nodes and no --on-loopback:"
                    + " etcd and ZooKeeper run in namespaces");
        }
        for (Part part : List.of(Part.RECOVERY, Part.OUTAGE, Part.HA, Part.JOIN, Part.SCALE, Part.GUESTS)) {
            if (parts.contains(part) && nodes < BenchOptions.DEFAULT_NODES) {
                throw usage("--only " + part.text() + " needs three nodes or more: one node of two is not quorate");
            }
        }
        for (Part part : List.of(Part.OUTAGE, Part.HA, Part.SCALE)) {
            if (parts.contains(part) && !namespaces) {
                throw usage("--only " + part.text() + " needs " + PEER
                        + ", and no --on-loopback: a machine is disconnected in its namespace");
            }
        }
        if (parts.contains(Part.GUESTS) && !features.isEmpty()) {
            throw usage("--only guests needs the default features; omit --features");
        }
        if (settings != null && Files.exists(settings)) {
            refuseWatchdog(settings);
        }
        var options = new BenchOptions(
                nodes,
                parts,
                seconds,
                numbers("--sizes", sizes, MAX_SIZE_BYTES),
                repeat,
                transportSettings,
                tokenMillis == null ? OptionalInt.empty() : OptionalInt.of(tokenMillis),
                Optional.ofNullable(settings),
                Optional.ofNullable(directory),
                json,
                scripts,
                Optional.ofNullable(storeJars),
                namespaces,
                losses == null ? List.of() : numbers("--loss", losses, MAX_LOSS_PERCENT),
                List.copyOf(features),
                guests);
        if (features.size() > (options.needsBenchCommands() ? 1 : 2)) {
            throw usage("--features can be given twice for the parts idle, latency, cold, warm, updates and scale,"
                    + " and otherwise once");
        }
        return options;
    }

    private Set<Part> parts(boolean redundantLinks) throws StartException {
        if (only == null) {
            return redundantLinks
                    ? EnumSet.of(Part.RING, Part.FILES, Part.START, Part.FAILOVER, Part.FAILURE)
                    : EnumSet.of(Part.RING, Part.FILES, Part.START, Part.FAILURE);
        }
        Set<Part> parts = EnumSet.noneOf(Part.class);
        for (String name : only.split(",", -1)) {
            parts.add(Arrays.stream(Part.values())
                    .filter(part -> part.name().equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow(() -> usage("--only: found " + name + ", must be one of "
                            + String.join(", ", new PartNames()) + ", or a comma-separated list of them")));
        }
        if (parts.contains(Part.WARM)) {
            parts.add(Part.COLD); // The warm-up begins with it.
        }
        if (parts.contains(Part.FAILOVER) && !redundantLinks) {
            throw usage("--only failover needs --transport knet, " + PEER
                    + ", and no --on-loopback: link failures are injected in namespaces");
        }
        return parts;
    }

    private static List<Integer> numbers(String option, String text, int maximum) throws StartException {
        try {
            List<Integer> numbers = Arrays.stream(text.split(",", -1))
                    .map(Integer::valueOf)
                    .distinct()
                    .toList();
            if (numbers.stream().allMatch(number -> number >= 1 && number <= maximum)) {
                return numbers;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw usage(option + ": found " + text + ", must be numbers from 1 to " + maximum + ", separated by commas");
    }

    /** The benchmark kills nodes, after which an open watchdog would reset this machine. */
    private static void refuseWatchdog(Path settings) throws StartException {
        try {
            if (WATCHDOG.matcher(Files.readString(settings)).find()) {
                throw usage("--settings " + settings + " configures a watchdog, which could reset this machine;"
                        + " remove the key \"watchdog\"");
            }
        } catch (IOException e) {
            throw StartException.environment("--settings " + settings + ": " + IoErrors.describe(e));
        }
    }

    private static StartException usage(String problem) {
        return StartException.usage(COMMAND + ": " + problem);
    }
}
