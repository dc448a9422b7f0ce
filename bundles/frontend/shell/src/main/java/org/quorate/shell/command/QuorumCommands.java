package org.quorate.shell.command;

import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;

/** The vote count. */
@Component(service = QuorumCommands.class)
@GogoCommand(
        scope = "quorum",
        function = {"status", "impact"})
public final class QuorumCommands {
    private static final int DANGEROUS = 2;

    private final Services services;

    /** Called by the component runtime. */
    @Activate
    public QuorumCommands(BundleContext context) {
        services = new Services(context);
    }

    /** The count at this moment. */
    @Descriptor("Shows votes and members, as corosync-quorumtool does")
    public QuorumStatus status() throws CommandFailedException {
        return services.require(Quorum.class, "quorum").status();
    }

    /** Predicts an action. The exit code is 2 if the action is dangerous. */
    @Descriptor("Shows what an action would do to the quorum; changes nothing")
    public ProgramResult impact(@Descriptor("stop, expected VOTES, votes, or delnode NODE") String[] action)
            throws CommandFailedException {
        var service = services.require(QuorumAdvisor.class, "quorum");
        var verb = action.length == 0 ? "" : action[0];
        Impact impact;
        if (verb.equals("stop") && action.length == 1) {
            impact = service.ofStopping();
        } else if (verb.equals("expected") && action.length == 2 && action[1].matches("[1-9][0-9]{0,8}")) {
            impact = service.ofExpecting(Integer.parseInt(action[1]));
        } else if (verb.equals("votes") && action.length == 1) {
            impact = service.ofSettingVotes();
        } else if (verb.equals("delnode") && action.length == 2) {
            impact = service.ofRemoving(action[1]);
        } else {
            throw new CommandFailedException("impact: found \"" + String.join(" ", action)
                    + "\", must be stop, expected VOTES, votes, or delnode NODE");
        }
        if (!impact.refusal().isEmpty()) {
            throw new CommandFailedException("that action would be refused: " + impact.refusal());
        }
        var text = impact.lines().isEmpty()
                ? verb.equals("votes")
                        ? "No quorum device votes for another partition.\n"
                        : "The quorum would not change.\n"
                : QuorumWarning.lines(impact).stream().collect(Collectors.joining("\n", "", "\n"));
        return ProgramResult.of(impact.dangerous() ? DANGEROUS : ProgramResult.OK, text, impact);
    }
}
