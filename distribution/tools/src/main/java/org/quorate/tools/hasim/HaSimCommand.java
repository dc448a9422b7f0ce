package org.quorate.tools.hasim;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code quorate ha-sim}. */
@Command(
        header = "Show what high availability would do in a scenario.",
        description = {
            "Runs the HA manager in virtual time against simulated nodes and guests, and prints a timeline and the final placement. No cluster is changed.",
            "Example: quorate ha-sim /etc/pve --step 'power n2 off' --step 'power n2 on'"
        })
public final class HaSimCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "DIR",
            description = "A scenario with hardware_status, service_config and cmdlist, or /etc/pve, or a copy of it.")
    private Path directory = Path.of("");

    @Option(
            names = "--step",
            paramLabel = "COMMANDS",
            description =
                    "Append a step, such as 'power n2 off'. Separate simultaneous commands with semicolons. Repeatable.")
    private List<String> steps = new ArrayList<>();

    @Option(names = "--json", description = "Print only the final placement, as JSON.")
    private boolean json;

    @Override
    public Integer call() throws StartException {
        run(System.out, System.err);
        return 0;
    }

    void run(PrintStream out, PrintStream err) throws StartException {
        try {
            var report = Simulation.run(ScenarioFiles.read(directory, steps));
            out.print(json ? report.json() : report.text());
            out.flush();
            report.warnings().forEach(warning -> err.println("warning: " + warning));
        } catch (ScenarioException e) {
            throw StartException.usage("ha-sim: " + e.getMessage());
        }
    }
}
