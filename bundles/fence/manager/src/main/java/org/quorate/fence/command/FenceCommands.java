package org.quorate.fence.command;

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
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.spi.command.SessionVariables;

/** Queries the fence devices and fences nodes. */
@Component(service = FenceCommands.class)
@GogoCommand(
        scope = "fence",
        function = {"status", "check", "off", "reboot", "on", "ack", "history", "agents", "agent"})
public final class FenceCommands {
    private static final String FORCE =
            "fence the node even if it is a healthy cluster member, or the limit on fence actions is reached";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Fencing fencing;

    private interface Call<T> {
        T apply(Fencing fencing) throws FenceRefusedException, InterruptedException;
    }

    /** Lists each node's fence devices in the order they are tried, with their last status. */
    @Descriptor("Lists each node's fence devices in the order they are tried, with their last status")
    public List<FencePath> status() throws CommandFailedException, InterruptedException {
        return call(Fencing::paths);
    }

    /** Queries the power state of nodes from their fence devices; fences nothing. */
    @Descriptor("Queries the power state of nodes from their fence devices; fences nothing")
    public List<FencePath> check(@Descriptor("node names (default: all nodes)") String[] nodes)
            throws CommandFailedException, InterruptedException {
        return requireKnownNodes(call(devices -> devices.check(Set.of(nodes))));
    }

    /** Fails for an error in the file. A failed query is only listed, because a node often cannot reach its own BMC. */
    static List<FencePath> requireKnownNodes(List<FencePath> paths) throws CommandFailedException {
        if (paths.stream()
                .flatMap(path -> path.look().stream())
                .anyMatch(look -> look.problem().startsWith("unknown node "))) {
            throw new CommandFailedException(
                    FenceText.paths(paths) + "fence: ha/fence.cfg names a node that is not in the cluster");
        }
        return paths;
    }

    /** Fences a node by powering it off. */
    @Descriptor("Fences a node by powering it off")
    @Audited
    public FenceOutcome off(
            CommandSession session,
            @Descriptor(FORCE)
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        return fence(session, node, FenceAction.OFF, force);
    }

    /** Fences a node by power-cycling it. */
    @Descriptor("Fences a node by power-cycling it")
    @Audited
    public FenceOutcome reboot(
            CommandSession session,
            @Descriptor(FORCE)
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        return fence(session, node, FenceAction.REBOOT, force);
    }

    /** Powers a node on, or unfences it. */
    @Descriptor("Powers a node on, or unfences it")
    @Audited
    public FenceOutcome on(CommandSession session, @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        return fence(session, node, FenceAction.ON, false);
    }

    /** Confirms that you have manually verified that a node is off. */
    @Descriptor("Confirms that you have manually verified that a node is off")
    @Audited
    public FenceProof ack(CommandSession session, @Descriptor("node name") String node)
            throws CommandFailedException, InterruptedException {
        return call(devices -> devices.acknowledge(node, user(session)));
    }

    /** Lists the last fence action for each node, newest first. */
    @Descriptor("Lists the last fence action for each node, newest first")
    public List<FenceProof> history() throws CommandFailedException, InterruptedException {
        return call(Fencing::proofs);
    }

    /** Lists the fence agents on this node. */
    @Descriptor("Lists the fence agents on this node")
    public List<String> agents() throws CommandFailedException, InterruptedException {
        return call(Fencing::agents);
    }

    /** Describes a fence agent and its parameters. */
    @Descriptor("Describes a fence agent and its parameters")
    public List<FenceAgentInfo> agent(@Descriptor("agent name, for example fence_ipmilan") String name)
            throws CommandFailedException, InterruptedException {
        return call(devices -> devices.describe(name));
    }

    private FenceOutcome fence(CommandSession session, String node, FenceAction action, boolean force)
            throws CommandFailedException, InterruptedException {
        var outcome = call(devices -> devices.fence(new FenceRequest(node, action, user(session), force)));
        if (outcome instanceof FenceOutcome.Unknown(var reason)) {
            throw new CommandFailedException("the power state of " + node + " is unknown: " + reason
                    + (action == FenceAction.ON
                            ? ""
                            : ". Check the node; if it is off, confirm that with 'fence:ack " + node + "'"));
        }
        return outcome;
    }

    private static String user(CommandSession session) {
        return String.valueOf(session.get(SessionVariables.USER));
    }

    private <T> T call(Call<T> call) throws CommandFailedException, InterruptedException {
        try {
            return call.apply(Required.service(fencing, "fencing"));
        } catch (FenceRefusedException e) {
            throw new CommandFailedException("fence: " + e.getMessage());
        }
    }
}
