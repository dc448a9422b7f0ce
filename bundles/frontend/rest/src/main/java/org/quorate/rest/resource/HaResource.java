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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaSection;
import org.quorate.ha.HighAvailability;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.quorum.Quorum;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/ha}: services that are recovered on another node when their node fails. */
@Component(service = HaResource.class)
@JakartarsResource
@Path("cluster/ha")
public final class HaResource {
    private static final String AUDIT = HaAccess.AUDIT;
    private static final String CONSOLE = HaAccess.CONSOLE;
    private static final String SERVICE = "[a-z][a-z0-9-]*:" + HaAccess.NAME + "|[0-9]{1,9}";
    private static final String SERVICE_RULE = "TYPE:NAME or the ID of a guest";

    private final HaAccess ha;
    private final Quorum quorum;
    private final NodeIdentity self;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Inventory inventory;

    /** A path below this route. */
    public record Child(String id) implements Reply {}

    /** The configuration of a service, including the options of its runtime. */
    public record Resource(
            String sid,
            String type,
            @JsonName("max_restart") Optional<Numeric> maxRestart,
            @JsonName("max_relocate") Optional<Numeric> maxRelocate,
            Optional<Numeric> failback,
            Optional<Map<String, String>> errors,
            String digest,
            @Inline({"state", "group", "comment"}) Map<String, String> values)
            implements Reply {
        static Resource of(HaSection section) {
            var values = new HashMap<>(section.values());
            values.replace("state", "enabled", "started");
            return new Resource(
                    section.id(),
                    section.type(),
                    HaAccess.text(section, "max_restart").map(Numeric::new),
                    HaAccess.text(section, "max_relocate").map(Numeric::new),
                    HaAccess.flag(section, "failback"),
                    HaAccess.errors(section),
                    section.digest(),
                    values);
        }
    }

    /** An accepted move. Both lists are empty: a move that other services block or would have to follow is refused. */
    public record Move(
            String sid,
            @JsonName("requested-node") String requestedNode,
            @JsonName("comigrated-resources") List<String> comigrated,
            @JsonName("blocking-resources") List<Map<String, String>> blocking)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public HaResource(@Reference HaAccess ha, @Reference Quorum quorum, @Reference NodeIdentity self) {
        this.ha = ha;
        this.quorum = quorum;
        this.self = self;
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(AUDIT)
    public List<Child> index() {
        return Stream.of("groups", "maintenance", "resources", "rules", "status", "types")
                .map(Child::new)
                .toList();
    }

    /** Lists the state of the quorum, the master, the nodes and the services. */
    @GET
    @Path("status/current")
    @Allowed(AUDIT)
    public List<HaStatusReply> current() {
        var status = ha.service().status();
        var activity = ha.service().activity();
        long now = Instant.now().getEpochSecond();
        var all = new ArrayList<HaStatusReply>();
        all.add(HaStatusReply.QuorumItem.of(self.name(), quorum.status().quorate()));
        if (!status.master().isEmpty()) {
            all.add(HaStatusReply.MasterItem.of(status, now));
            all.add(HaStatusReply.FencingItem.of(status.master(), activity));
        }
        status.nodes()
                .forEach(node ->
                        all.add(HaStatusReply.NodeItem.of(node, HaStatusReply.timestamp(status, node.name(), now))));
        status.services().forEach(service -> all.add(HaStatusReply.ServiceItem.of(service, activity)));
        return all;
    }

    /** Returns the plan of the master and the state of the nodes. */
    @GET
    @Path("status/manager_status")
    @Allowed(AUDIT)
    public HaManagerReply managerStatus() {
        var local = new HaManagerReply.HaQuorum(self.name(), quorum.status().quorate());
        return HaManagerReply.of(ha.service().status(), local, Instant.now().getEpochSecond());
    }

    /** Lists the service types of this node, with their options. Proxmox VE has no such route. */
    @GET
    @Path("types")
    @Allowed(AUDIT)
    public List<HaTypeReply> types() throws InterruptedException {
        return ha.service().types().stream().map(HaTypeReply::of).toList();
    }

    /** Lists the configured services. */
    @GET
    @Path("resources")
    @Allowed(AUDIT)
    public List<Resource> resources(
            @QueryParam("type") @Field(value = "only services of this type", optional = true) @Nullable String type) {
        return ha.sections(HaFile.RESOURCES).stream()
                .filter(section -> type == null || section.type().equals(type))
                .sorted(Comparator.comparing(HaSection::id))
                .map(Resource::of)
                .toList();
    }

    /** Returns the configuration of a service. */
    @GET
    @Path("resources/{sid}")
    @Allowed(AUDIT)
    public Resource resource(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String sid) {
        return Resource.of(require(sid));
    }

    private HaSection require(String sid) {
        var ids = List.of(sid, "vm:" + sid, "ct:" + sid);
        return ha.sections(HaFile.RESOURCES).stream()
                .filter(section -> ids.contains(section.id()))
                .findFirst()
                .orElseThrow(() -> HaAccess.missing("resource", sid));
    }

    /** Adds a service. */
    @POST
    @Path("resources")
    @Allowed(CONSOLE)
    public void add(
            @FormParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String sid,
            @BeanParam HaValues values,
            @Context SecurityContext context)
            throws InterruptedException {
        var caller = (Caller) context.getUserPrincipal();
        HaValues.authorize(values.given().keySet(), caller);
        var id = sid.contains(":")
                ? sid
                : guestType(sid, caller).or(values::type).orElseThrow(() -> HaAccess.missing("resource", sid)) + ":"
                        + sid;
        values.checkType(id);
        ha.change(service -> service.editor().create(HaFile.RESOURCES, id, values.given()));
    }

    private Optional<String> guestType(String id, Caller caller) {
        var present = inventory;
        if (present == null) {
            return Optional.empty();
        }
        return present.guests(caller).stream()
                .filter(guest -> Long.toString(guest.id()).equals(id))
                .map(guest -> guest.type().equals("lxc") ? "ct" : "vm")
                .findFirst();
    }

    /** Updates a service. Omitted fields are unchanged. */
    @PUT
    @Path("resources/{sid}")
    @Allowed(CONSOLE)
    public void change(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String sid,
            @BeanParam HaValues values,
            @BeanParam UpdateParameters update,
            @Context SecurityContext context)
            throws InterruptedException {
        var next = values.given();
        update.deleted().forEach(key -> next.put(key, "")); // as in release 0.1.0, this overrides a given value
        HaValues.authorize(next.keySet(), (Caller) context.getUserPrincipal());
        var id = require(sid).id();
        values.checkType(id);
        ha.change(service -> service.editor()
                .update(HaFile.RESOURCES, id, next, update.digest().expected()));
    }

    /** Removes a service, which stops it unless it is a guest. Its rules stay by default, as in release 0.1.0. */
    @DELETE
    @Path("resources/{sid}")
    @Allowed(CONSOLE)
    public void remove(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String sid,
            @QueryParam("purge")
                    @Field(value = "also remove the service from the rules; the default is 0", optional = true)
                    @Nullable
                    Boolean purge)
            throws InterruptedException {
        var id = require(sid).id();
        if (purge != null && purge) {
            ha.change(service -> service.editor().purge(id));
        } else {
            ha.change(service -> service.remove(id));
        }
    }

    /** Stops a service and starts it on the target node. */
    @POST
    @Path("resources/{sid}/relocate")
    @Allowed(CONSOLE)
    public Move relocate(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String sid,
            @FormParam("node") @Field(value = "target node", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node)
            throws InterruptedException {
        var id = require(sid).id();
        ha.change(service -> service.relocate(id, node));
        return new Move(id, node, List.of(), List.of());
    }

    /** Moves a running virtual machine live, and relocates any other service. */
    @POST
    @Path("resources/{sid}/migrate")
    @Allowed(CONSOLE)
    public Move migrate(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String sid,
            @FormParam("node") @Field(value = "target node", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node)
            throws InterruptedException {
        var id = require(sid).id();
        ha.change(service -> service.migrate(id, node));
        return new Move(id, node, List.of(), List.of());
    }

    /** Suspends fencing and recovery in the whole cluster, and stops the watchdogs. */
    @POST
    @Path("status/disarm-ha")
    @Allowed(CONSOLE)
    public void disarm(
            @FormParam("resource-mode")
                    @Field(
                            value = "what becomes of the services",
                            pattern = "freeze|ignore",
                            rule = "'freeze' or 'ignore'")
                    String mode)
            throws InterruptedException {
        ha.change(service -> service.disarm(mode.equals("freeze") ? DisarmMode.FREEZE : DisarmMode.IGNORE));
    }

    /** Resumes HA after it was disarmed. */
    @POST
    @Path("status/arm-ha")
    @Allowed(CONSOLE)
    public void arm() throws InterruptedException {
        ha.change(HighAvailability::arm);
    }

    /** Starts or ends the maintenance of a node. Proxmox VE has only a command for this. */
    @POST
    @Path("maintenance")
    @Allowed(CONSOLE)
    public void maintenance(
            @FormParam("node") @Field(value = "node name", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node,
            @FormParam("enable") @Field("1 starts maintenance, 0 ends it") boolean begins)
            throws InterruptedException {
        ha.change(service -> service.maintenance(node, begins));
    }
}
