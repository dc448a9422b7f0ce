package org.quorate.fence.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePlan;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.node.demand.Demands;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Queries the fence devices, and fences nodes. */
@Component
public final class FenceOperations extends FenceProvider implements OperationProvider {
    private static final String FORCE =
            "fence the node even if it is a healthy cluster member, or the limit on fence actions is reached";
    private static final String CHECK = "Query the power state of nodes from their fence devices.\nNo node is fenced.";

    /** Creates the operations. */
    @Activate
    public FenceOperations(@Reference Demands demands) {
        super(demands);
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster/fence")
    @Allowed(AUDIT)
    public List<IndexEntry> index(Subpaths paths) {
        return paths.entries();
    }

    @Operation("List each node's fence devices in the order they are tried, with their last status.")
    @Route(value = "GET /cluster/fence/devices", view = "devices")
    @Command("fence status")
    @Allowed(AUDIT)
    public List<FencePath> status() throws FenceRefusedException {
        return fencing().paths();
    }

    @Operation(CHECK)
    @Route(value = "POST /cluster/fence/test", view = "devices")
    @Allowed(MODIFY)
    public List<FencePath> test(@Field("node name (default: all nodes)") Optional<String> target)
            throws FenceRefusedException, InterruptedException {
        return check(target.stream().toList());
    }

    @Operation(CHECK)
    @Command(value = "fence check {node...}", view = "requireKnownNodes")
    @ReadOnly
    public List<FencePath> check(
            @Name("node") @Field(value = "node names (default: all nodes)", optional = true) List<String> nodes)
            throws FenceRefusedException, InterruptedException {
        return fencing().check(Set.copyOf(nodes));
    }

    @Operation("Show how a node would be fenced, and how long that would take.\nNo node is fenced.")
    @Route(value = "POST /cluster/fence/dry-run", view = "plan")
    @Command("fence dry-run {target}")
    @Allowed(MODIFY)
    public FencePlan dryRun(@Field("node name") String target) throws FenceRefusedException, InterruptedException {
        return administration().dryRun(target);
    }

    @Operation("Fence a node by powering it off.")
    @Command("fence off {target}")
    public FenceOutcome off(Caller caller, @Field("node name") String target, @Alias("f") @Field(FORCE) boolean force)
            throws FenceRefusedException, InterruptedException {
        return fence(caller, target, FenceAction.OFF, force);
    }

    @Operation("Fence a node by power-cycling it.")
    @Command("fence reboot {target}")
    public FenceOutcome reboot(
            Caller caller, @Field("node name") String target, @Alias("f") @Field(FORCE) boolean force)
            throws FenceRefusedException, InterruptedException {
        return fence(caller, target, FenceAction.REBOOT, force);
    }

    @Operation("Power a node on, or reconnect it to storage or network.")
    @Route(value = "POST /cluster/fence/on", view = "confirmation")
    @Command("fence on {target}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceOutcome.Confirmed on(Caller caller, @Field("node name") String target)
            throws FenceRefusedException, InterruptedException {
        return fence(caller, target, FenceAction.ON, false);
    }

    private FenceOutcome.Confirmed fence(Caller caller, String node, FenceAction action, boolean force)
            throws FenceRefusedException, InterruptedException {
        var remedy = action == FenceAction.ON
                ? ""
                : "\nCheck the node; if it is off, confirm that with 'quorate fence ack " + node + "'";
        return switch (fencing().fence(new FenceRequest(node, action, caller.getName(), force))) {
            case FenceOutcome.Confirmed confirmed -> confirmed;
            case FenceOutcome.Unknown(var reason) ->
                throw OperationException.conflict("the power state of " + node + " is unknown: " + reason + remedy);
        };
    }

    @Operation("Confirm that you have manually verified that a node is off.\nHA then starts its services elsewhere.")
    @Route(value = "POST /cluster/fence/ack", view = "proof")
    @Command("fence ack {target}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceProof acknowledge(Caller caller, @Field("node name") String target)
            throws FenceRefusedException, InterruptedException {
        return fencing().acknowledge(target, caller.getName());
    }

    @Operation("List the last fence action for each node, newest first.")
    @Route(value = "GET /cluster/fence/history", view = "proofs")
    @Command("fence history")
    @Allowed(AUDIT)
    public List<FenceProof> history() {
        return fencing().proofs();
    }

    @Operation("Show the limit on fence actions, and the actions that count towards it.")
    @Route(value = "GET /cluster/fence/limit", view = "limitReply")
    @Command("fence limit")
    @Allowed(AUDIT)
    public FenceLimit limit() {
        return administration().limit();
    }

    @Operation("Clear the count of recent fence actions, so that fencing continues.")
    @Route(value = "POST /cluster/fence/limit/resume", view = "limitReply")
    @Command(value = "fence resume", view = "resumed")
    @Allowed(ROOT_EQUIVALENT)
    public FenceLimit resume(Caller caller) throws FenceRefusedException, InterruptedException {
        return administration().resume(caller.getName());
    }

    /** Fails for an error in the file. A failed query is only listed, because a node often cannot reach its own BMC. */
    static List<FencePath> requireKnownNodes(List<FencePath> result) throws CommandFailedException {
        if (result.stream()
                .flatMap(path -> path.look().stream())
                .anyMatch(look -> look.problem().startsWith("unknown node "))) {
            throw new CommandFailedException(
                    FenceText.paths(result) + "fence: ha/fence.cfg names a node that is not in the cluster");
        }
        return result;
    }

    static List<FenceReplies.Device> devices(List<FencePath> result) {
        return FenceReplies.devices(result);
    }

    static FenceReplies.Plan plan(FencePlan result) {
        return FenceReplies.of(result);
    }

    static FenceReplies.Proof confirmation(FenceOutcome.Confirmed result) {
        return proof(result.proof());
    }

    static FenceReplies.Proof proof(FenceProof result) {
        return FenceReplies.of(result);
    }

    static List<FenceReplies.Proof> proofs(List<FenceProof> result) {
        return result.stream().map(FenceReplies::of).toList();
    }

    static FenceReplies.Limit limitReply(FenceLimit result) {
        return FenceReplies.of(result);
    }

    static String resumed(FenceLimit result) {
        return AdministrationText.resumed(result);
    }
}
