package org.quorate.tools.demo;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The validated options of {@link DemoCommand}.
 *
 * @param nodes the number of nodes, if specified
 * @param transport the transport of a new demo
 * @param features the value of {@code --features} for each node
 */
record DemoOptions(
        OptionalInt nodes,
        String transport,
        Optional<String> features,
        Path directory,
        boolean mount,
        boolean rest,
        boolean metrics,
        boolean guests,
        boolean detach,
        boolean stop) {
    static final int DEFAULT_NODES = 3;
}
