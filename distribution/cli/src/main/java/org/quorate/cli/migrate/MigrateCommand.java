package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.options.JsonOption;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate migrate}. */
@Command(
        header = "Take this node over from corosync and pmxcfs, or hand it back.",
        description =
                "Without --apply, the command runs the preflight checks, prints its plan and changes nothing. If a step fails,"
                        + " all steps are undone. Migrate one node at a time, while the others keep quorum."
                        + " On Proxmox VE, the command only runs the checks of the package quorate-pve, which converts such a host.")
public final class MigrateCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorate migrate";

    @Mixin
    private NodeLocation location = new NodeLocation();

    @Mixin
    private JsonOption output = new JsonOption();

    @Option(names = "--apply", description = "Execute the plan.")
    private boolean apply;

    @Option(names = "--back", description = "Hand the node back to corosync and pmxcfs, with its current data.")
    private boolean back;

    @Option(
            names = "--force",
            description = "Proceed despite the problems that name this option. An armed watchdog is never accepted.")
    private boolean force;

    @Option(names = "--replace-proxmox", description = "On Proxmox VE, also replace its daemons and its web interface.")
    private boolean replaceProxmox;

    @Option(
            names = "--check-proxmox",
            description = "Only run the checks of the package quorate-pve, and print the problems.")
    private boolean checkProxmox;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for quorum before the steps are undone. Default: 120.")
    private int timeoutSeconds = 120;

    @Option(
            names = "--root",
            paramLabel = "DIR",
            description =
                    "For rehearsals: use the files of corosync and pmxcfs, and usr/bin/systemctl, below this directory.")
    private Path root = Path.of("/");

    @Override
    public Integer call() throws StartException {
        if (timeoutSeconds < 1) {
            throw StartException.usage(PROGRAM + ": --timeout is " + timeoutSeconds + "; it must be at least 1");
        }
        if (checkProxmox && (apply || back || force || replaceProxmox)) {
            throw StartException.usage(
                    PROGRAM + ": --check-proxmox only checks; omit --apply, --back, --force and --replace-proxmox");
        }
        var machine = new Machine(root, location.home(PROGRAM));
        if (machine.runsQuoratePve()) {
            throw StartException.environment("this host already runs Quorate through the package quorate-pve;"
                    + " to return to corosync and pmxcfs, run 'apt remove quorate-pve'");
        }
        var timeout = Duration.ofSeconds(timeoutSeconds);
        Plan plan;
        try {
            NodeLocation.checkOwner(PROGRAM, machine.home());
            if (checkProxmox) {
                checkForPackage(machine);
                return 0;
            }
            if (!back && !replaceProxmox && machine.hasProxmox()) {
                recommendPackage(machine);
                return 0;
            }
            plan = back ? new HandBack(machine, timeout).plan() : new Takeover(machine, timeout).plan();
            machine.checkSeparateDatabases(plan);
        } catch (IOException e) {
            throw StartException.environment(PROGRAM + ": " + IoErrors.withPath(e) + "; run the command as root");
        }
        plan.check(force);
        if (apply) {
            plan.execute();
            output.print(
                    back
                            ? "the node is handed back"
                            : "the node runs Quorate; check 'quorate pvecm status' before you migrate the next one",
                    Map.of("applied", apply, "steps", plan.labels()));
        } else {
            plan.labels().forEach(output::printText);
            output.print(
                    "the preflight checks passed, and nothing was changed; add --apply to execute this plan",
                    Map.of("applied", apply, "steps", plan.labels()));
        }
        return 0;
    }

    private void recommendPackage(Machine machine) throws StartException, IOException {
        var advice = "this is a Proxmox VE host: 'apt install quorate-pve' replaces only corosync and pmxcfs;"
                + " to replace its daemons and its web interface too, add --replace-proxmox";
        if (apply) {
            throw StartException.environment(advice + "; nothing was changed");
        }
        output.printText(advice);
        checkForPackage(machine);
        output.print(
                "the preflight checks of quorate-pve passed, and nothing was changed",
                Map.of("applied", false, "advice", advice));
    }

    private static void checkForPackage(Machine machine) throws StartException, IOException {
        var plan = new Plan();
        new ProxmoxChecks(machine, plan).run();
        plan.check(false);
    }
}
