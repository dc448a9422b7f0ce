package org.quorate.launcher;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * {@code quorate node --home DIR [--config FILE] [--name NAME] [--mount DIR] [--rest [ADDRESS:]PORT] [--ssh [ADDRESS:]PORT]
 * [--engine totem|corosync|local | --local]}.
 *
 * @param rest where the REST API listens; absent: it is not there
 * @param ssh the same of the shell over SSH
 * @param engine what orders the messages and counts the votes: this node's own ring, a corosync daemon, or nobody else
 * @param alone whether nothing was said of a cluster and there is none: it has the engine of such a node until it is a member
 * @param pinned whether options fix its configuration or engine, so that it does not become standalone when its file is removed
 */
record NodeOptions(
        HomeFolders home,
        Path config,
        Optional<String> name,
        Optional<Path> mount,
        Optional<String> rest,
        Optional<String> ssh,
        String engine,
        boolean alone,
        boolean pinned) {
    private static final String TOTEM = "totem";
    private static final String LOCAL = "local";
    private static final Pattern LISTEN = Pattern.compile("([0-9A-Fa-f.:]+:)?[0-9]{1,5}");
    private static final List<String> ENGINES = List.of(TOTEM, "corosync", LOCAL);

    static NodeOptions of(List<String> words) throws StartException {
        var arguments = Arguments.parse(
                "quorate node",
                words,
                Set.of("--home", "--config", "--name", "--mount", "--rest", "--ssh", "--engine"),
                Set.of("--local"));
        arguments.noRest();
        boolean local = arguments.has("--local");
        var home = new HomeFolders(arguments.requiredPath("--home"));
        boolean pinned = local
                || arguments.value("--engine").isPresent()
                || arguments.value("--config").isPresent();
        boolean alone = !pinned && Files.notExists(home.defaultConfig());
        var engine = arguments.value("--engine").orElse(local || alone ? LOCAL : TOTEM);
        if (!ENGINES.contains(engine)) {
            throw StartException.usage(
                    "quorate node: --engine: found " + engine + ", must be one of " + String.join(", ", ENGINES));
        }
        if (local && !engine.equals(LOCAL)) {
            throw StartException.usage("quorate node: --local and --engine " + engine + ": only one of them can be");
        }
        return new NodeOptions(
                home,
                arguments.path("--config").orElse(home.defaultConfig()),
                arguments.value("--name"),
                arguments.path("--mount"),
                listen("--rest", arguments),
                listen("--ssh", arguments),
                engine,
                alone,
                pinned);
    }

    private static Optional<String> listen(String option, Arguments arguments) throws StartException {
        var text = arguments.value(option);
        if (text.filter(given -> !LISTEN.matcher(given).matches()).isPresent()) {
            throw StartException.usage("quorate node: " + option + ": found " + text.get()
                    + ", must be a port or ADDRESS:PORT; 0: any port that is free");
        }
        return text;
    }

    /** Whether it has a server for others than its own user and the other nodes' rings. */
    boolean isReachedFromElsewhere() {
        return rest.isPresent() || ssh.isPresent();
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
        return engine.equals(TOTEM);
    }

    /** Whether it is in a cluster, and so has a configuration. */
    boolean isInCluster() {
        return !engine.equals(LOCAL);
    }
}
