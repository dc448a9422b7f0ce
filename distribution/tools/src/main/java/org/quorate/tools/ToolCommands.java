package org.quorate.tools;

import java.nio.file.Path;
import java.util.List;
import org.quorate.cli.Tools;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.BenchProgram;
import org.quorate.tools.demo.DemoProgram;
import org.quorate.tools.simulate.SimulateProgram;

/** Adds {@code demo}, {@code bench} and {@code simulate} to {@code quorate}. */
public final class ToolCommands implements Tools {
    @Override
    public int run(Path distribution, String command, List<String> arguments) throws StartException {
        return switch (command) {
            case "demo" -> DemoProgram.run(distribution, arguments);
            case "bench" -> BenchProgram.run(distribution, arguments);
            case "simulate" -> SimulateProgram.run(arguments);
            default -> throw StartException.usage("unknown command " + command + "; see 'quorate help'");
        };
    }
}
