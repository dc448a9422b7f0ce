package org.quorate.tools.bench;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;

/**
 * {@code quorate bench [--nodes N] [--only PARTS] [--seconds T] [--sizes LIST] [--repeat N] [--dir DIR] [--json]
 * [--settings FILE] [--transport NAME] [--crypto CIPHER/HASH] [--token MS]
 * [--peer-scripts DIR [--in-namespaces | --on-loopback] [--loss LIST] [--store-jars DIR]]}.
 *
 * @param nodes how many; figures of clusters of another size cannot be compared
 * @param parts what is measured
 * @param seconds of each figure that is a rate
 * @param sizes of messages, in bytes
 * @param wire the transport and its encryption
 * @param tokenMillis {@code totem.token}, ours and the peer's
 * @param settings of our nodes' bundles, as in {@code etc/quorate.json}
 * @param folder kept afterwards; absent: a temporary one
 * @param peerScripts where the scripts are that run corosync
 * @param storeJars where etcd's Java client is
 * @param namespaces whether our nodes are in network namespaces, too
 * @param losses percent of the packets that are lost; none: it is not measured
 */
record BenchOptions(
        int nodes,
        Set<Part> parts,
        int seconds,
        List<Integer> sizes,
        int repeat,
        Wire wire,
        int tokenMillis,
        Optional<Path> settings,
        Optional<Path> folder,
        boolean json,
        Optional<Path> peerScripts,
        Optional<Path> storeJars,
        boolean namespaces,
        List<Integer> losses) {
    static final int USUAL_NODES = 3;

    /** As the demo's: a node failure is detected within two to three seconds. */
    static final int USUAL_TOKEN_MILLIS = 1000;

    /** A new ring is waited for only a minute. */
    private static final int MAX_TOKEN_MILLIS = 10_000;

    /** Each is a process of more than 100 MB. */
    private static final int MAX_NODES = 16;

    private static final String COMMAND = "quorate bench";
    private static final int USUAL_SECONDS = 4;
    private static final List<Integer> USUAL_SIZES = List.of(64, 1024, 16384, 65536);
    private static final int MAX_SIZE = 1_000_000;

    /** Beyond that no ring is expected to stand. */
    private static final int MAX_LOSS = 30;

    /** What can be asked for by itself; the last two are measured only then. */
    enum Part {
        RING,
        FILES,
        START,
        FAILOVER,
        FAILURE,
        RECOVERY,
        STORES
    }

    static BenchOptions of(List<String> words) throws StartException {
        var arguments = Arguments.parse(
                COMMAND,
                words,
                Set.of(
                        "--only",
                        "--seconds",
                        "--sizes",
                        "--repeat",
                        "--dir",
                        "--settings",
                        "--transport",
                        "--crypto",
                        "--peer-scripts",
                        "--store-jars",
                        "--token",
                        "--nodes",
                        "--loss"),
                Set.of("--json", "--in-namespaces", "--on-loopback"));
        arguments.noRest();
        Optional<Path> scripts = arguments.path("--peer-scripts");
        if (arguments.has("--in-namespaces") && scripts.isEmpty()) {
            throw StartException.usage(
                    COMMAND + ": --in-namespaces needs --peer-scripts DIR, whose cluster.sh makes the namespaces");
        }
        if (arguments.has("--in-namespaces") && arguments.has("--on-loopback")) {
            throw StartException.usage(COMMAND + ": --in-namespaces and --on-loopback exclude each other");
        }
        boolean namespaces = scripts.isPresent() && !arguments.has("--on-loopback");
        Optional<String> losses = arguments.value("--loss");
        if (losses.isPresent() && !namespaces) {
            throw StartException.usage(
                    COMMAND + ": --loss needs --peer-scripts DIR and no --on-loopback: packets are lost in namespaces");
        }
        var wire = Wire.of(
                COMMAND,
                arguments.value("--transport").orElse(Wire.USUAL.transport()),
                arguments.value("--crypto").orElse(Wire.NONE),
                scripts.isPresent());
        int nodes = arguments.number("--nodes", USUAL_NODES, 2, MAX_NODES);
        var parts = parts(arguments.value("--only"), namespaces && wire.hasLinks());
        Optional<Path> storeJars = arguments.path("--store-jars");
        if (parts.contains(Part.STORES) && (!namespaces || storeJars.isEmpty() || nodes != USUAL_NODES)) {
            throw StartException.usage(
                    COMMAND + ": --only stores needs --peer-scripts DIR, --store-jars DIR, three nodes"
                            + " and no --on-loopback: etcd and ZooKeeper run in namespaces");
        }
        if (parts.contains(Part.RECOVERY) && nodes < USUAL_NODES) {
            throw StartException.usage(
                    COMMAND + ": --only recovery needs three nodes or more: one of two has no quorum");
        }
        return new BenchOptions(
                nodes,
                parts,
                arguments.number("--seconds", USUAL_SECONDS, 1, 3600),
                arguments.value("--sizes").isEmpty()
                        ? USUAL_SIZES
                        : numbers("--sizes", arguments.value("--sizes").get(), MAX_SIZE),
                arguments.number("--repeat", 1, 1, 100),
                wire,
                arguments.number("--token", USUAL_TOKEN_MILLIS, USUAL_TOKEN_MILLIS, MAX_TOKEN_MILLIS),
                arguments.path("--settings"),
                arguments.path("--dir"),
                arguments.has("--json"),
                scripts,
                storeJars,
                namespaces,
                losses.isEmpty() ? List.of() : numbers("--loss", losses.get(), MAX_LOSS));
    }

    /** @param links whether there can be two of them, and one can fail */
    private static Set<Part> parts(Optional<String> text, boolean links) throws StartException {
        if (text.isEmpty()) {
            return links
                    ? EnumSet.of(Part.RING, Part.FILES, Part.START, Part.FAILOVER, Part.FAILURE)
                    : EnumSet.of(Part.RING, Part.FILES, Part.START, Part.FAILURE);
        }
        Set<Part> parts = EnumSet.noneOf(Part.class);
        for (String word : text.get().split(",", -1)) {
            parts.add(Arrays.stream(Part.values())
                    .filter(part -> part.name().equalsIgnoreCase(word))
                    .findFirst()
                    .orElseThrow(() -> StartException.usage(COMMAND + ": --only: found " + word + ", must be one of "
                            + Arrays.stream(Part.values())
                                    .map(part -> part.name().toLowerCase(Locale.ROOT))
                                    .collect(Collectors.joining(", "))
                            + ", or several with commas between")));
        }
        if (parts.contains(Part.FAILOVER) && !links) {
            throw StartException.usage(COMMAND + ": --only failover needs --transport knet, --peer-scripts DIR and no"
                    + " --on-loopback: links fail in namespaces");
        }
        return parts;
    }

    private static List<Integer> numbers(String option, String text, int most) throws StartException {
        try {
            List<Integer> numbers = Arrays.stream(text.split(",", -1))
                    .map(Integer::valueOf)
                    .distinct()
                    .toList();
            if (numbers.stream().allMatch(number -> number >= 1 && number <= most)) {
                return numbers;
            }
        } catch (NumberFormatException _) {
            // said below
        }
        throw StartException.usage(COMMAND + ": " + option + ": found " + text + ", must be numbers from 1 to " + most
                + " with commas between");
    }

    /** Of the nodes, from 1. */
    List<Integer> numbers() {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    /** How many nodes send: one, and all. */
    List<Integer> senders() {
        return List.of(1, nodes);
    }

    boolean has(Part part) {
        return parts.contains(part);
    }
}
