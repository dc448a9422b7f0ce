package org.quorate.rest.firewall;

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
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.filter.Firewall;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.FeatureServices;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/firewall}: the file {@code host.fw}, and what the node enforces. */
@Component(service = NodeFirewallResource.class)
@JakartarsResource
@Path("nodes/{node}/firewall")
public final class NodeFirewallResource {
    private static final String AUDIT = "Sys.Audit";
    private static final String MODIFY = "Sys.Modify";
    private static final String PLACE = "/nodes/{node}";

    private final Supplier<Firewall> firewall;
    private final RuleFile file;

    /** Creates the resource. */
    @Activate
    public NodeFirewallResource(@Reference ClusterTree tree, @Reference Demands demands, @Reference NodeIdentity self) {
        firewall = FeatureServices.of(demands, Firewall.class, Subsystem.FIREWALL);
        file = new RuleFile(
                new ConfigFiles(tree), firewall, FirewallFile.ofNode(self.name().split("\\.", 2)[0]), OptionSet.NODE);
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(@PathParam("node") @Field("node name") String node) {
        return IndexEntry.of("options", "problems", "rules", "status");
    }

    /** Returns the options that the file sets. */
    @GET
    @Path("options")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Options options(@PathParam("node") @Field("node name") String node) {
        return file.options();
    }

    /** Sets and removes options. */
    @PUT
    @Path("options")
    @Allowed(value = MODIFY, path = PLACE)
    public void setOptions(
            @PathParam("node") @Field("node name") String node,
            @BeanParam OpenParameters options,
            @BeanParam UpdateParameters update)
            throws InterruptedException {
        file.setOptions(options.values(), update);
    }

    /** Lists the rules in their order. */
    @GET
    @Path("rules")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Rule> rules(@PathParam("node") @Field("node name") String node) {
        return file.rules();
    }

    /** Adds a rule. */
    @POST
    @Path("rules")
    @Allowed(value = MODIFY, path = PLACE)
    public void add(
            @PathParam("node") @Field("node name") String node,
            @BeanParam RuleFields rule,
            @FormParam("pos") @Field(value = "position of the new rule; default: 0", optional = true) @Nullable
                    Integer pos,
            @BeanParam DigestParameter digest)
            throws InterruptedException {
        file.add(pos == null ? 0 : pos, rule.values(), digest);
    }

    /** Returns a rule. */
    @GET
    @Path("rules/{pos}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Rule rule(
            @PathParam("node") @Field("node name") String node,
            @PathParam("pos") @Field("position of the rule, from 0") int pos) {
        return file.rule(pos);
    }

    /** Changes or moves a rule. */
    @PUT
    @Path("rules/{pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void change(
            @PathParam("node") @Field("node name") String node,
            @PathParam("pos") @Field("position of the rule, from 0") int pos,
            @BeanParam RuleFields rule,
            @FormParam("moveto") @Field(value = RuleFile.MOVE, optional = true) @Nullable Integer moveto,
            @BeanParam UpdateParameters update)
            throws InterruptedException {
        file.change(pos, rule.values(), moveto, update);
    }

    /** Removes a rule. */
    @DELETE
    @Path("rules/{pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void remove(
            @PathParam("node") @Field("node name") String node,
            @PathParam("pos") @Field("position of the rule, from 0") int pos,
            @BeanParam DigestParameter digest)
            throws InterruptedException {
        file.remove(pos, digest);
    }

    /** Lists the lines that are skipped or lack their full effect. */
    @GET
    @Path("problems")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.LineProblem> problems(@PathParam("node") @Field("node name") String node) {
        return file.problems();
    }

    /** Returns what the node enforces. Lists only the guests on which the caller has {@code VM.Audit}. */
    @GET
    @Path("status")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Status status(
            @PathParam("node") @Field("node name") String node, @Context SecurityContext security) {
        var caller = (Caller) security.getUserPrincipal();
        var status = firewall.get().status();
        var guests = status.guests().stream()
                .filter(guest -> caller.isRoot() || caller.may("VM.Audit", "/vms/" + guest))
                .toList();
        return new FirewallReplies.Status(
                status.state().label(),
                status.enabled(),
                status.enforce(),
                status.host(),
                guests,
                FirewallReplies.present(status.reason()));
    }
}
