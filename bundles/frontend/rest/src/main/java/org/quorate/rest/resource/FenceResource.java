package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceAdministration;
import org.quorate.fence.FenceEdit;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.FeatureServices;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/fence}: fence devices, their configuration and fencing history. Proxmox VE has no such route. */
@Component(service = FenceResource.class)
@JakartarsResource
@Path("cluster/fence")
public final class FenceResource {
    private static final String AUDIT = "Sys.Audit";
    private static final String MODIFY = "Sys.Modify";

    /** The configuration decides what runs as root on the nodes, and where stored passwords are sent. */
    private static final String ROOT_EQUIVALENT = "Permissions.Modify";

    static final String REVISION =
            "refuse the request if the staged or the active file has changed since this revision";

    private final Demands demands;

    private interface Call<T> {
        T get() throws FenceRefusedException, InterruptedException;
    }

    /** A fence device of a node. The optional fields are the result of its last probe. */
    public record Device(
            String node,
            int level,
            String device,
            String agent,
            Optional<Long> time,
            Optional<String> power,
            Optional<String> problem)
            implements Reply {}

    /** The last fencing of a node; {@code by} is the node that performed it. */
    public record Proof(
            String node, String action, String evidence, List<String> devices, String by, String user, long time)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public FenceResource(@Reference Demands demands) {
        this.demands = demands;
    }

    private Fencing fencing() {
        return running(Fencing.class);
    }

    private FenceAdministration administration() {
        return running(FenceAdministration.class);
    }

    private static <T> T call(Call<T> call) throws InterruptedException {
        try {
            return call.get();
        } catch (FenceRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    private <T> T running(Class<T> type) {
        return demands.find(type)
                .orElseThrow(() -> ApiException.conflict("the fencing service is not running on this node; "
                        + FeatureServices.remedy(Subsystem.FENCING)));
    }

    /** What there is below. */
    @GET
    @Allowed(AUDIT)
    public List<IndexEntry> index() {
        return IndexEntry.of(
                "ack", "agents", "config", "devices", "dry-run", "history", "limit", "on", "pending", "test");
    }

    /** Lists the devices of each node in the order of use, with the last probe by this node. */
    @GET
    @Path("devices")
    @Allowed(AUDIT)
    public List<Device> devices() {
        try {
            return devices(fencing().paths());
        } catch (FenceRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Queries the power state of one node, or of all, from the active devices. */
    @POST
    @Path("test")
    @Allowed(MODIFY)
    public List<Device> test(
            @FormParam("target") @Field(value = "node name; default: all nodes", optional = true) @Nullable
                    String target)
            throws InterruptedException {
        return devices(call(() -> fencing().check(target == null ? Set.of() : Set.of(target))));
    }

    /** Returns how a node would be fenced. Queries its devices, and changes no power state. */
    @POST
    @Path("dry-run")
    @Allowed(MODIFY)
    public FenceReplies.Plan dryRun(@FormParam("target") @Field("node name") String target)
            throws InterruptedException {
        return FenceReplies.of(call(() -> administration().dryRun(target)));
    }

    /** Returns the active file, with secrets masked. */
    @GET
    @Path("config")
    @Allowed(AUDIT)
    public FenceReplies.Configuration configuration() throws InterruptedException {
        return new FenceReplies.Configuration(call(administration()::configuration));
    }

    /** Returns the difference and the problems of the staged file, with secrets masked. */
    @GET
    @Path("pending")
    @Allowed(AUDIT)
    public FenceReplies.Change pending() throws InterruptedException {
        return FenceReplies.of(call(() -> administration().pending(false)));
    }

    /** Returns the staged file, or else the active one, for editing. Secrets are not masked. */
    @GET
    @Path("pending/content")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Draft draft() throws InterruptedException {
        var draft = call(administration()::draft);
        return new FenceReplies.Draft(draft.content(), draft.revision());
    }

    /** Replaces the staged file. */
    @PUT
    @Path("pending")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change stage(
            @FormParam("content")
                    @Field(value = "the whole new fence.cfg", pattern = "(?s).*", rule = "text", longest = 262144)
                    String content,
            @FormParam("revision")
                    @Field(
                            value = REVISION,
                            pattern = "[0-9]+-[0-9]+",
                            rule = "a revision from an earlier reply",
                            optional = true)
                    @Nullable
                    String revision)
            throws InterruptedException {
        return FenceReplies.of(call(() -> administration().stage(content, Optional.ofNullable(revision))));
    }

    /** Removes the staged file. */
    @DELETE
    @Path("pending")
    @Allowed(ROOT_EQUIVALENT)
    public void discard(
            @QueryParam("revision")
                    @Field(
                            value = REVISION,
                            pattern = "[0-9]+-[0-9]+",
                            rule = "a revision from an earlier reply",
                            optional = true)
                    @Nullable
                    String revision)
            throws InterruptedException {
        try {
            administration().discard(Optional.ofNullable(revision));
        } catch (FenceRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Lists the devices of the staged file, or else of the active one, without secrets. */
    @GET
    @Path("pending/devices")
    @Allowed(AUDIT)
    public FenceDeviceReplies.StagedDevices stagedDevices() throws InterruptedException {
        return FenceDeviceReplies.of(call(administration()::devices));
    }

    /** Stages a new device. */
    @POST
    @Path("pending/devices")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change addDevice(
            @FormParam("device")
                    @Field(
                            value = "device name",
                            pattern = HaAccess.NAME + "(:[1-9][0-9]?)?",
                            rule = HaAccess.NAME_RULE + ", and optionally :NUMBER from 1 to 99",
                            longest = 128)
                    String device,
            @FormParam("agent") @Field("agent name") String agent,
            @BeanParam FenceEditFields fields)
            throws InterruptedException {
        return edit(new FenceEdit.AddDevice(device, agent, fields.parameters()), fields.revision());
    }

    /** Stages a change of the parameters of a device. */
    @PUT
    @Path("pending/devices/{device}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change changeDevice(
            @PathParam("device") @Field("device name") String device, @BeanParam FenceEditFields fields)
            throws InterruptedException {
        return edit(new FenceEdit.ChangeDevice(device, fields.parameters()), fields.revision());
    }

    /** Stages the removal of a device, with its connections and stored secrets. */
    @DELETE
    @Path("pending/devices/{device}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change removeDevice(
            @PathParam("device") @Field("device name") String device,
            @QueryParam("revision")
                    @Field(
                            value = REVISION,
                            pattern = "[0-9]+-[0-9]+",
                            rule = "a revision from an earlier reply",
                            optional = true)
                    @Nullable
                    String revision)
            throws InterruptedException {
        return edit(new FenceEdit.RemoveDevice(device), Optional.ofNullable(revision));
    }

    /** Stages a connection of a device to a node. */
    @POST
    @Path("pending/devices/{device}/connections")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change addConnection(
            @PathParam("device") @Field("device name") String device,
            @FormParam("target") @Field("node name") String target,
            @BeanParam FenceEditFields fields)
            throws InterruptedException {
        return edit(new FenceEdit.AddConnection(device, target, fields.parameters()), fields.revision());
    }

    /** Stages a change of the parameters of a connection. */
    @PUT
    @Path("pending/devices/{device}/connections/{number}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change changeConnection(
            @PathParam("device") @Field("device name") String device,
            @PathParam("number") @Field(value = "position among the connections of the device", least = 1) int number,
            @BeanParam FenceEditFields fields)
            throws InterruptedException {
        return edit(new FenceEdit.ChangeConnection(device, number, fields.parameters()), fields.revision());
    }

    /** Stages the removal of a connection. */
    @DELETE
    @Path("pending/devices/{device}/connections/{number}")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change removeConnection(
            @PathParam("device") @Field("device name") String device,
            @PathParam("number") @Field(value = "position among the connections of the device", least = 1) int number,
            @QueryParam("revision")
                    @Field(
                            value = REVISION,
                            pattern = "[0-9]+-[0-9]+",
                            rule = "a revision from an earlier reply",
                            optional = true)
                    @Nullable
                    String revision)
            throws InterruptedException {
        return edit(new FenceEdit.RemoveConnection(device, number), Optional.ofNullable(revision));
    }

    private FenceReplies.Change edit(FenceEdit edit, Optional<String> revision) throws InterruptedException {
        return FenceReplies.of(call(() -> administration().edit(edit, revision)));
    }

    /** Validates the staged file and queries the status of its devices. */
    @POST
    @Path("pending/test")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change testPending() throws InterruptedException {
        return FenceReplies.of(call(() -> administration().pending(true)));
    }

    /** Validates, tests and activates the staged file. */
    @POST
    @Path("pending/commit")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Change commit(
            @FormParam("revision")
                    @Field(
                            value = REVISION,
                            pattern = "[0-9]+-[0-9]+",
                            rule = "a revision from an earlier reply",
                            optional = true)
                    @Nullable
                    String revision,
            @FormParam("force")
                    @Field(value = "commit even if a device fails its status test", optional = true)
                    @Nullable
                    Boolean force,
            @Context SecurityContext caller)
            throws InterruptedException {
        var user = caller.getUserPrincipal().getName();
        return FenceReplies.of(
                call(() -> administration().commit(Optional.ofNullable(revision), Boolean.TRUE.equals(force), user)));
    }

    /** Returns the limit on fence actions, and the actions that count towards it. */
    @GET
    @Path("limit")
    @Allowed(AUDIT)
    public FenceReplies.Limit limit() {
        return FenceReplies.of(administration().limit());
    }

    /** Clears the count of recent fence actions. */
    @POST
    @Path("limit/resume")
    @Allowed(ROOT_EQUIVALENT)
    public FenceReplies.Limit resume(@Context SecurityContext caller) throws InterruptedException {
        return FenceReplies.of(
                call(() -> administration().resume(caller.getUserPrincipal().getName())));
    }

    /** Lists the fence agents on this node. */
    @GET
    @Path("agents")
    @Allowed(AUDIT)
    public List<FenceDeviceReplies.AgentName> agents() {
        return fencing().agents().stream()
                .map(FenceDeviceReplies.AgentName::new)
                .toList();
    }

    /** Describes the agents of one name, in the order in which they are tried. */
    @GET
    @Path("agents/{agent}")
    @Allowed(AUDIT)
    public List<FenceDeviceReplies.Agent> agent(@PathParam("agent") @Field("agent name") String agent)
            throws InterruptedException {
        if (!fencing().agents().contains(agent)) {
            throw ApiException.notFound("fence agent '" + agent + "'");
        }
        return call(() -> fencing().describe(agent)).stream()
                .map(FenceDeviceReplies::of)
                .toList();
    }

    /** Records that the caller has verified that a node is off. HA then starts its services elsewhere. */
    @POST
    @Path("ack")
    @Allowed(ROOT_EQUIVALENT)
    public Proof acknowledge(@FormParam("target") @Field("node name") String target, @Context SecurityContext caller)
            throws InterruptedException {
        return proof(call(
                () -> fencing().acknowledge(target, caller.getUserPrincipal().getName())));
    }

    /** Powers a node on, or reconnects it to storage or network. */
    @POST
    @Path("on")
    @Allowed(ROOT_EQUIVALENT)
    public Proof powerOn(@FormParam("target") @Field("node name") String target, @Context SecurityContext caller)
            throws InterruptedException {
        var request = new FenceRequest(
                target, FenceAction.ON, caller.getUserPrincipal().getName(), false);
        return switch (call(() -> fencing().fence(request))) {
            case FenceOutcome.Confirmed confirmed -> proof(confirmed.proof());
            case FenceOutcome.Unknown(var reason) ->
                throw ApiException.conflict("the power state of " + target + " is unknown: " + reason);
        };
    }

    static List<Device> devices(List<FencePath> paths) {
        return paths.stream().map(FenceResource::device).toList();
    }

    private static Device device(FencePath path) {
        var probe = path.look();
        return new Device(
                path.node(),
                path.level(),
                path.device(),
                path.agent(),
                probe.map(result -> result.time().getEpochSecond()),
                probe.map(result -> word(result.power())),
                probe.map(FencePath.Look::problem));
    }

    /** Lists the last fencing of each node, newest first. */
    @GET
    @Path("history")
    @Allowed(AUDIT)
    public List<Proof> history() {
        return fencing().proofs().stream().map(FenceResource::proof).toList();
    }

    private static Proof proof(FenceProof proof) {
        return new Proof(
                proof.node(),
                word(proof.action()),
                word(proof.evidence()),
                proof.devices(),
                proof.by(),
                proof.user(),
                proof.time().getEpochSecond());
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
