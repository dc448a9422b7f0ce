package org.quorate.firewall.service;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.filter.Firewall;
import org.quorate.filter.FirewallProblem;
import org.quorate.filter.FirewallStatus;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Shows and applies what this node enforces. */
@Component
public final class EnforcementOperations implements OperationProvider {
    private final Firewall firewall;

    /** What a node enforces; see {@link FirewallStatus}. */
    public record Status(
            String state, boolean enabled, boolean enforce, boolean host, List<Long> guests, Optional<String> reason)
            implements Reply {}

    /** Creates the operations. */
    @Activate
    public EnforcementOperations(@Reference Firewall firewall) {
        this.firewall = firewall;
    }

    @Operation(
            "Show what the firewall of this node enforces.\nThe command also lists skipped lines, and fails if the files are enabled but not in effect.")
    @Route(value = "GET /nodes/{node}/firewall/status", view = "reply")
    @Command(value = "firewall status", view = "report")
    @Allowed(value = "Sys.Audit", path = "/nodes/{node}")
    public FirewallStatus status() {
        return firewall.status();
    }

    /** Lists only the guests on which the caller has {@code VM.Audit}. */
    static Status reply(FirewallStatus result, OperationContext context) {
        var caller = context.caller();
        var guests = result.guests().stream()
                .filter(guest -> caller.isRoot() || caller.may("VM.Audit", "/vms/" + guest))
                .toList();
        return new Status(
                result.state().label(),
                result.enabled(),
                result.enforce(),
                result.host(),
                guests,
                Optional.of(result.reason()).filter(reason -> !reason.isEmpty()));
    }

    ProgramResult report(FirewallStatus result) throws CommandFailedException {
        var problems = problems();
        var remedy = FirewallCheck.remedy(result.state());
        var text = new StringBuilder("State:   " + result.state().label() + "\nHost:    "
                + (result.host() ? "filtered" : "not filtered") + "\nGuests:  "
                + (result.guests().isEmpty()
                        ? "none filtered"
                        : result.guests().stream().map(String::valueOf).collect(Collectors.joining(" ")))
                + "\n");
        text.append(result.reason().isEmpty() ? "" : "Reason:  " + Table.printable(result.reason()) + "\n");
        text.append(remedy.isEmpty() ? "" : "Remedy:  " + remedy + "\n").append(lines(problems));
        var value = new TreeMap<String, Object>(Map.of(
                "state",
                result.state().label(),
                "enabled",
                result.enabled(),
                "enforce",
                result.enforce(),
                "host",
                result.host(),
                "guests",
                result.guests(),
                "reason",
                result.reason(),
                "problems",
                problems));
        return ProgramResult.of(remedy.isEmpty() ? ProgramResult.OK : ProgramResult.FAILED, text.toString(), value);
    }

    @Operation(
            "Print the nftables rules for the current firewall files, without loading them.\nFails if a file has a problem.")
    @Command("firewall compile")
    @ReadOnly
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

    @Operation("Apply the firewall files again after they were reverted.")
    @Command(value = "firewall apply", view = "report")
    public FirewallStatus apply(@Field("keep the rules even if they cut this node off") boolean force)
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
