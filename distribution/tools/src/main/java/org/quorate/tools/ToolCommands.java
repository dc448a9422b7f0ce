package org.quorate.tools;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.cli.Tools;
import org.quorate.tools.bench.BenchCommand;
import org.quorate.tools.demo.DemoCommand;
import org.quorate.tools.hasim.HaSimCommand;
import org.quorate.tools.simulate.SimulateCommand;

/** Adds {@code demo}, {@code bench}, {@code simulate} and {@code ha-sim} to {@code quorate}. */
public final class ToolCommands implements Tools {
    @Override
    public List<String> names() {
        return List.of("demo", "bench", "simulate", "ha-sim");
    }

    @Override
    public Callable<Integer> command(Path distribution, String name) {
        return switch (name) {
            case "demo" -> new DemoCommand(distribution);
            case "bench" -> new BenchCommand(distribution);
            case "simulate" -> new SimulateCommand();
            case "ha-sim" -> new HaSimCommand();
            default -> throw new IllegalArgumentException(name);
        };
    }
}
