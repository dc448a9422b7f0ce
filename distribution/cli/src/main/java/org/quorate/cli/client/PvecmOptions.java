package org.quorate.cli.client;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Option;

/** The options that every {@code pvecm} command accepts; a picocli mixin. */
final class PvecmOptions {
    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable String home;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    /** Returns the home directory from {@code --home} or the environment. */
    Path home() throws StartException {
        return NodeSocket.home("pvecm", Optional.ofNullable(home));
    }

    boolean json() {
        return json;
    }
}
