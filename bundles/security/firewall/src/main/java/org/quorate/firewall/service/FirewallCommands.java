package org.quorate.firewall.service;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.filter.Firewall;
import org.quorate.filter.FirewallProblem;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Shows and applies the firewall in the shell. */
@Component(service = FirewallCommands.class)
@GogoCommand(
        scope = "firewall",
        function = {"status", "compile", "apply"})
public final class FirewallCommands {
    private final Firewall firewall;

    /** Creates the commands. */
    @Activate
    public FirewallCommands(@Reference Firewall firewall) {
        this.firewall = firewall;
    }

    /** Shows the state; fails if the files are enabled but not in effect. */
    @Descriptor("Shows what the firewall of this node enforces, and the lines that it skips")
    public ProgramResult status() throws CommandFailedException {
        var status = firewall.status();
        var problems = problems();
        var remedy = FirewallCheck.remedy(status.state());
        var text = new StringBuilder("State:   " + status.state().label() + "\nHost:    "
                + (status.host() ? "filtered" : "not filtered") + "\nGuests:  "
                + (status.guests().isEmpty()
                        ? "none filtered"
                        : status.guests().stream().map(String::valueOf).collect(Collectors.joining(" ")))
                + "\n");
        text.append(status.reason().isEmpty() ? "" : "Reason:  " + Table.printable(status.reason()) + "\n");
        text.append(remedy.isEmpty() ? "" : "Remedy:  " + remedy + "\n").append(lines(problems));
        var value = new TreeMap<String, Object>(Map.of(
                "state",
                status.state().label(),
                "enabled",
                status.enabled(),
                "enforce",
                status.enforce(),
                "host",
                status.host(),
                "guests",
                status.guests(),
                "reason",
                status.reason(),
                "problems",
                problems));
        return ProgramResult.of(remedy.isEmpty() ? ProgramResult.OK : ProgramResult.FAILED, text.toString(), value);
    }

    /** Prints the rules; fails if a file has a problem. */
    @Descriptor("Prints the nftables rules for the current firewall files, without loading them")
    public ProgramResult compile() throws CommandFailedException {
        try {
            var rules = firewall.compile();
            var problems = problems();
            return new ProgramResult(
                    problems.isEmpty() ? ProgramResult.OK : ProgramResult.FAILED,
                    rules.isEmpty()
                            ? "# No rules: the files do not enable the firewall for this node or its guests.\n"
                            : rules,
                    lines(problems),
                    Optional.of(new TreeMap<>(Map.of("ruleset", rules, "problems", problems))));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Applies the files again, and shows the state. */
    @Audited
    @Descriptor("Applies the firewall files again after they were reverted")
    public ProgramResult apply(
            @Descriptor("keep the rules even if they cut this node off")
                    @Parameter(names = "--force", presentValue = "true", absentValue = "false")
                    boolean force)
            throws CommandFailedException, InterruptedException {
        try {
            firewall.apply(force);
            return status();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private List<FirewallProblem> problems() throws CommandFailedException {
        try {
            return firewall.problems();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private static String lines(List<FirewallProblem> problems) {
        return problems.stream().map(problem -> problem + "\n").collect(Collectors.joining());
    }

    private static CommandFailedException failed(IOException cause) {
        return new CommandFailedException("firewall: " + cause.getMessage());
    }
}
