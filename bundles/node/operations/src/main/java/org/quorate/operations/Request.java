package org.quorate.operations;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;

/**
 * A request to a route.
 *
 * @param path the decoded segments
 * @param parameters those of the query and the body
 */
public record Request(
        OperationContext context, String method, List<String> path, Map<String, List<String>> parameters) {
    /** The server that has received a request. */
    public interface Server {
        /** Returns the name of the front end in the audit log. */
        String program();

        /** Returns the status with which the server answers an exception other than an {@link OperationException}. */
        default int status(RuntimeException failure) {
            return OperationException.Kind.FAILED.status();
        }

        /** Sends the request to the named node and returns the reply; empty if that is this node. */
        default Optional<?> forward(String node) {
            return Optional.empty();
        }

        /** Returns the user who acts in the name of the caller, for the audit log. */
        default Optional<String> sender() {
            return Optional.empty();
        }

        /** Returns whether each read is audited like a change. */
        default boolean logsReads() {
            return false;
        }

        /** Returns the deadline for the operation of a plugin. */
        default Duration pluginTimeout() {
            return Duration.ofMinutes(1);
        }
    }

    /** Returns the node that a path below {@code /nodes} names. */
    public Optional<String> node() {
        return nodeOf(path);
    }

    /** Returns the node that these segments name. */
    public static Optional<String> nodeOf(List<String> path) {
        return path.size() > 1 && path.getFirst().equals("nodes") ? Optional.of(path.get(1)) : Optional.empty();
    }
}
