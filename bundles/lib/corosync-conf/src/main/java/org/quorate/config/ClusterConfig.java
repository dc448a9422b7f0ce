package org.quorate.config;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * What a {@code corosync.conf} means, checked.
 *
 * @param document the file itself
 * @param clusterName {@code totem.cluster_name}; empty if not given
 * @param configVersion {@code totem.config_version}, unsigned; 0 if not given
 * @param totem timing, transport and encryption of the ring
 * @param nodes in the order of the file; empty if it has no nodelist
 * @param quorum votes
 * @param logging where the log goes
 * @param warnings what can be used but is not what its author may think, each in one line with file and line
 */
public record ClusterConfig(
        CorosyncConf document,
        String clusterName,
        long configVersion,
        TotemOptions totem,
        List<NodeEntry> nodes,
        QuorumOptions quorum,
        LoggingOptions logging,
        List<String> warnings) {
    /** Takes copies of the lists. */
    public ClusterConfig {
        nodes = List.copyOf(nodes);
        warnings = List.copyOf(warnings);
    }

    /** Whether this has the higher {@code config_version}: only then does a node take it in place of the other. */
    public boolean isNewerThan(ClusterConfig other) {
        return Long.compareUnsigned(configVersion, other.configVersion) > 0;
    }

    /** Returns whether heartbeats may declare a node failed before the token timeout. An explicit {@code totem.token} disables that. */
    public boolean usesHeartbeats() {
        return document.sections("totem").stream()
                .allMatch(section -> section.entry("token").isEmpty());
    }

    /**
     * Checks a document.
     *
     * @throws ConfigurationException with all errors of the file
     */
    public static ClusterConfig of(CorosyncConf document) throws ConfigurationException {
        return check(document, new Findings(document.fileName()), DeclaredTransports.NONE);
    }

    /**
     * Reads, parses and checks a file. Lines that cannot be read do not keep the rest from being checked.
     *
     * @throws ConfigurationException with all errors of the file
     */
    public static ClusterConfig load(Path file) throws ConfigurationException {
        return load(file, DeclaredTransports.NONE);
    }

    /**
     * Reads and checks a file, including whether the selected transport supports it.
     *
     * @throws ConfigurationException with all errors of the file
     */
    public static ClusterConfig load(Path file, DeclaredTransports transports) throws ConfigurationException {
        return of(ConfReading.of(file), transports);
    }

    /**
     * The same for a text.
     *
     * @param fileName for messages
     * @throws ConfigurationException with all errors of the text
     */
    public static ClusterConfig parse(String text, String fileName) throws ConfigurationException {
        return parse(text, fileName, DeclaredTransports.NONE);
    }

    /**
     * Parses and checks a text, including whether the selected transport supports it.
     *
     * @param fileName for messages
     * @throws ConfigurationException with all errors of the text
     */
    public static ClusterConfig parse(String text, String fileName, DeclaredTransports transports)
            throws ConfigurationException {
        return of(ConfReading.of(text, fileName, StandardCharsets.UTF_8), transports);
    }

    private static ClusterConfig of(ConfReading reading, DeclaredTransports transports) throws ConfigurationException {
        if (!reading.nested()) {
            reading.findings().throwIfAny();
        }
        return check(reading.document(), reading.findings(), transports);
    }

    private static ClusterConfig check(CorosyncConf document, Findings findings, DeclaredTransports transports)
            throws ConfigurationException {
        Placement.check(document.root(), findings);
        var totemKeys = new Keys("totem", document.sections("totem"), findings);
        totemKeys.warnOfRepeated();
        String clusterName = totemKeys.text("cluster_name").orElse("");
        var nodelist = Nodelist.read(document, findings);
        var interfaces = Interfaces.read(
                document.sections("totem.interface"), nodelist, hasRings(totemKeys, nodelist), findings);
        var totem = new TotemReader(totemKeys, nodelist, transports).read(interfaces);
        boolean linked = totem.isLinked(nodelist.links().size());
        nodelist.checkFor(linked, document, findings);
        interfaces.checkFor(TransportProfile.of(totem.transport()), linked, clusterName, nodelist, findings);
        if (!nodelist.given() && !totem.options().containsKey("interface.0.bindnetaddr")) {
            String message = "is missing, and no interface section of totem has a bindnetaddr either";
            findings.problem(0, "nodelist", "", message, "add a nodelist with a node section for each machine");
        }
        var quorum = new QuorumReader(document, nodelist, findings).read();
        QuorumDiskOptions.read(document, nodelist.nodes(), findings);
        new HeuristicsReader(document, findings).read(quorum);
        var logging = LoggingReader.read(document, findings);
        UnknownKeys.check(document, totem.transport(), findings);
        findings.throwIfAny();
        return new ClusterConfig(
                document,
                clusterName,
                totemKeys.text("config_version").map(Long::parseUnsignedLong).orElse(0L),
                totem,
                nodelist.nodes(),
                quorum,
                logging,
                findings.warnings());
    }

    /**
     * Whether {@code ringnumber} is the number of a link. With a nodelist the file is one for corosync 3, to which it means
     * nothing: a section with it is about link 0, and nodes of both kinds must agree on its port. But what corosync 3 refuses,
     * several links without knet, only corosync 2 had; and so it is without a nodelist.
     */
    private static boolean hasRings(Keys totem, Nodelist nodelist) {
        var transport = totem.text("transport").map(TransportProfile::of).orElse(TransportProfile.DEFAULT);
        return !nodelist.given() || nodelist.links().size() > 1 && !transport.alwaysUsesLinks();
    }
}
