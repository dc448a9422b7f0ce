package org.quorate.tools.bench;

import java.nio.file.Path;
import java.util.List;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;

/** Parses a command line of {@code quorate bench} for tests. */
final class TestOptions {
    private TestOptions() {}

    static BenchOptions of(List<String> arguments) throws StartException {
        return Commands.parse("quorate bench", new BenchCommand(Path.of("/opt/quorate")), arguments)
                .options();
    }
}
