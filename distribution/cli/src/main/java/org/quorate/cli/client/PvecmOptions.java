package org.quorate.cli.client;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.HomeOption;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Option;

/** The options that all {@code pvecm} commands and the corosync tools accept; a picocli mixin. */
final class PvecmOptions {
    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable Path home;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    /** Returns the home directory from {@code --home} or the environment. */
    Path home() throws StartException {
        return HomeOption.resolve("pvecm", home);
    }

    boolean json() {
        return json;
    }
}
