package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HighAvailability;
import org.quorate.quorum.Quorum;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.Inline;
import org.quorate.rest.response.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/ha}: services that are recovered on another node when their node fails. */
@Component(service = HaResource.class)
@JakartarsResource
@Path("cluster/ha")
public final class HaResource {
    private static final String AUDIT = "Sys.Audit";
    private static final String CONSOLE = "Sys.Console";
    private static final String SERVICE = "[a-z][a-z0-9-]*:[A-Za-z0-9][A-Za-z0-9_.-]*";
    private static final String SERVICE_RULE = "TYPE:NAME";

    private final Quorum quorum;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable HighAvailability availability;

    /** A path below this route. */
    public record Child(String id) implements Reply {}

    /** The configuration of a service, including the options of its runtime. */
    public record Resource(
            String sid,
            String type,

            @Inline({"state", "max_restart", "max_relocate", "failback", "comment"})
            Map<String, String> values)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public HaResource(@Reference Quorum quorum) {
        this.quorum = quorum;
    }

    private interface Order {
        void to(HighAvailability availability) throws HaRefusedException, InterruptedException;
    }

    private HighAvailability availability() {
        var present = availability;
        if (present == null) {
            throw ApiException.conflict("the HA service is not running on this node");
        }
        return present;
    }

    private void order(Order order) throws InterruptedException {
        try {
            order.to(availability());
        } catch (HaRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(AUDIT)
    public List<Child> index() {
        return Stream.of("maintenance", "resources", "status").map(Child::new).toList();
    }

    /** Lists the state of the quorum, the master, the nodes and the services. */
    @GET
    @Path("status/current")
    @Allowed(AUDIT)
    public List<HaStatusReply> current() {
        var status = availability().status();
        var all = new ArrayList<HaStatusReply>();
        all.add(HaStatusReply.QuorumItem.of(quorum.status().quorate()));
        if (!status.master().isEmpty()) {
            all.add(HaStatusReply.MasterItem.of(status.master(), status.problem()));
        }
        status.nodes().forEach(node -> all.add(HaStatusReply.NodeItem.of(node)));
        status.services().forEach(service -> all.add(HaStatusReply.ServiceItem.of(service)));
        return all;
    }

    /** Lists the configured services. */
    @GET
    @Path("resources")
    @Allowed(AUDIT)
    public List<Resource> resources() {
        return availability().configuration().entrySet().stream()
                .map(service -> resource(service.getKey(), service.getValue()))
                .toList();
    }

    private static Resource resource(String service, Map<String, String> values) {
        return new Resource(service, service.substring(0, service.indexOf(':')), values);
    }

    /** Returns the configuration of a service. */
    @GET
    @Path("resources/{sid}")
    @Allowed(AUDIT)
    public Resource resource(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String service) {
        var values = availability().configuration().get(service);
        if (values == null) {
            throw ApiException.invalid("sid", "there is no service " + service);
        }
        return resource(service, values);
    }

    /** Adds a service. */
    @POST
    @Path("resources")
    @Allowed(CONSOLE)
    public void add(
            @FormParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String service,
            @BeanParam HaValues values,
            @Context SecurityContext context)
            throws InterruptedException {
        HaValues.authorize(values.given().keySet(), (Caller) context.getUserPrincipal());
        order(present -> present.configure(service, values.given(), true));
    }

    /** Updates a service. Omitted fields are unchanged. */
    @PUT
    @Path("resources/{sid}")
    @Allowed(CONSOLE)
    public void change(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String service,
            @BeanParam HaValues values,
            @FormParam("delete")
                    @Field(value = "comma-separated keys to delete", pattern = "[A-Za-z0-9_, -]*", optional = true)
                    @Nullable
                    String deleted,
            @Context SecurityContext context)
            throws InterruptedException {
        var next = values.given();
        if (deleted != null) {
            Stream.of(deleted.split("[, ]+")).filter(key -> !key.isEmpty()).forEach(key -> next.put(key, ""));
        }
        HaValues.authorize(next.keySet(), (Caller) context.getUserPrincipal());
        order(present -> present.configure(service, next, false));
    }

    /** Removes a service, which stops it. */
    @DELETE
    @Path("resources/{sid}")
    @Allowed(CONSOLE)
    public void remove(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String service)
            throws InterruptedException {
        order(present -> present.remove(service));
    }

    /** Stops a service and starts it on the target node. */
    @POST
    @Path("resources/{sid}/relocate")
    @Allowed(CONSOLE)
    public void relocate(
            @PathParam("sid") @Field(value = "service ID", pattern = SERVICE, rule = SERVICE_RULE) String service,
            @FormParam("node") @Field(value = "target node", pattern = NodeName.PATTERN, rule = NodeName.RULE)
                    String node)
            throws InterruptedException {
        order(present -> present.relocate(service, node));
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
        order(present -> present.maintenance(node, begins));
    }
}
