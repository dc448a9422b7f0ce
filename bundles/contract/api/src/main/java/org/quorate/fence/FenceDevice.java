package org.quorate.fence;

import java.util.List;
import java.util.Map;

/**
 * A {@code device} line of the fence configuration, with its {@code connect} lines. It contains no secret.
 *
 * @param parameters including the secrets that are stored below {@code priv/fence}
 * @param connections in the order of the file
 */
public record FenceDevice(String name, String agent, Parameters parameters, List<Connection> connections) {
    /** Copies the connections. */
    public FenceDevice {
        connections = List.copyOf(connections);
    }

    /** A {@code connect} line. */
    public record Connection(String node, Parameters parameters) {}

    /**
     * The parameters of one line.
     *
     * @param values those that are known not to be secret
     * @param hidden the keys of the others
     */
    public record Parameters(Map<String, String> values, List<String> hidden) {
        /** Copies the collections. */
        public Parameters {
            values = Map.copyOf(values);
            hidden = List.copyOf(hidden);
        }
    }
}
