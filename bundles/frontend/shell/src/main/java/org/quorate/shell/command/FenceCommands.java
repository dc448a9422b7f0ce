package org.quorate.shell.command;

import java.util.List;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.SessionVariables;

/** The devices that switch nodes. */
@Component(service = FenceCommands.class)
@GogoCommand(
        scope = "fence",
        function = {"status", "check", "off", "reboot", "on", "ack", "history"})
public final class FenceCommands {
    private static final String FORCE = "also if it is a member of the cluster and works";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Fencing fencing;

    private interface Answer<T> {
        T of(Fencing fencing) throws FenceRefusedException, InterruptedException;
    }

    /** As found when it was last looked at from this node. */
    @Descriptor("Lists the devices of each node in the order in which they are tried, and what they said last")
    public List<FencePath> status() throws CommandFailedException, InterruptedException {
        return ask(Fencing::paths);
    }

    /** Takes as long as the devices. */
    @Descriptor("Asks the devices for the power of the nodes; switches nothing")
    public List<FencePath> check(@Descriptor("names of nodes; all unless given") String[] nodes)
            throws CommandFailedException, InterruptedException {
        return ask(devices -> devices.check(Set.of(nodes)));
    }

    /** Until somebody switches it on. */
    @Descriptor("Switches a node off")
    @Audited
    public FenceOutcome off(
            CommandSession session,
            @Descriptor(FORCE)
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("name of the node") String node)
            throws CommandFailedException, InterruptedException {
        return fence(session, node, FenceAction.OFF, force);
    }

    /** Off, and then on. */
    @Descriptor("Switches a node off and on again")
    @Audited
    public FenceOutcome reboot(
            CommandSession session,
            @Descriptor(FORCE)
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("name of the node") String node)
            throws CommandFailedException, InterruptedException {
        return fence(session, node, FenceAction.REBOOT, force);
    }

    /** Also after it was cut off. */
    @Descriptor("Switches a node on, or lets it in again")
    @Audited
    public FenceOutcome on(CommandSession session, @Descriptor("name of the node") String node)
            throws CommandFailedException, InterruptedException {
        return fence(session, node, FenceAction.ON, false);
    }

    /** Where no device can tell. */
    @Descriptor("Says that you have seen to it that a node is off")
    @Audited
    public FenceProof ack(CommandSession session, @Descriptor("name of the node") String node)
            throws CommandFailedException, InterruptedException {
        return ask(devices -> devices.acknowledge(node, user(session)));
    }

    /** Those before are in {@code tree:history ha/fenced/NODE}. */
    @Descriptor("Lists how each node was fenced last, the newest first")
    public List<FenceProof> history() throws CommandFailedException, InterruptedException {
        return ask(Fencing::proofs);
    }

    private FenceOutcome fence(CommandSession session, String node, FenceAction action, boolean force)
            throws CommandFailedException, InterruptedException {
        var outcome = ask(devices -> devices.fence(new FenceRequest(node, action, user(session), force)));
        if (outcome instanceof FenceOutcome.Unknown(var reason)) {
            throw new CommandFailedException("it is not known whether " + node + " was switched: " + reason
                    + (action == FenceAction.ON
                            ? ""
                            : ". Look there; if it is off, say so with 'fence:ack " + node + "'"));
        }
        return outcome;
    }

    private static String user(CommandSession session) {
        return String.valueOf(session.get(SessionVariables.USER));
    }

    private <T> T ask(Answer<T> question) throws CommandFailedException, InterruptedException {
        try {
            return question.of(Required.service(fencing, "fencing"));
        } catch (FenceRefusedException e) {
            throw new CommandFailedException("fence: " + e.getMessage());
        }
    }
}
