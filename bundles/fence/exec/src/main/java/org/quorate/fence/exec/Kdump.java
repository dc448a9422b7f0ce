package org.quorate.fence.exec;

import java.util.List;
import java.util.Set;
import org.quorate.fence.exec.MetadataXml.Declared;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.ParameterRule;

/**
 * What the metadata of {@code fence_kdump} does not express. Its {@code off} succeeds when the node's crash kernel reports, which proves
 * that the node has stopped. This does not hold for other programs without {@code status}: {@code fence_heuristics_ping} succeeds without
 * touching the node.
 */
final class Kdump {
    /** Seconds that the program waits for the crash kernel. */
    static final String DEFAULT_TIMEOUT = "60";

    /** These only print a text, which must never count as a successful fence. */
    private static final Set<String> INFORMATIONAL = Set.of("version", "usage");

    private Kdump() {}

    static boolean is(Declared declared) {
        return declared.name().equals("fence_kdump");
    }

    /** Requires the node's address, and declares that the agent is not a fabric agent. */
    static Declared corrected(Declared declared) {
        var parameters = declared.metadata().parameters().stream()
                .filter(parameter -> !INFORMATIONAL.contains(parameter.name()))
                .toList();
        var metadata = new AgentMetadata(declared.metadata().description(), false, parameters);
        return new Declared(declared.name(), metadata, List.of(ParameterRule.required("nodename")), false);
    }
}
