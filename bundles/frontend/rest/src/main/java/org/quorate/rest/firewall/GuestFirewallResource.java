package org.quorate.rest.firewall;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.filter.Firewall;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.GuestType;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.guest.GuestPath;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.FeatureServices;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** The routes for the firewall file of a virtual machine or container. */
public abstract class GuestFirewallResource {
    private static final String AUDIT = "VM.Audit";
    private static final String MODIFY = "VM.Config.Network";
    private static final String PLACE = "/vms/{vmid}";

    private final GuestType type;
    private final ClusterTree tree;
    private final Supplier<Firewall> firewall;
    private final String node;

    GuestFirewallResource(GuestType type, ClusterTree tree, Demands demands, NodeIdentity self) {
        this.type = type;
        this.tree = tree;
        this.firewall = FeatureServices.of(demands, Firewall.class, Subsystem.FIREWALL);
        node = self.name();
    }

    /** Fails for a missing guest, because a later guest with that ID would inherit the file. */
    private RuleFile file(GuestPath guest) {
        if (!tree.has(type.path(node, guest.vmid()))) {
            throw ApiException.notFound("Configuration file '" + type.path(node, guest.vmid()) + "'");
        }
        return new RuleFile(new ConfigFiles(tree), firewall, FirewallFile.ofGuest(guest.vmid()), OptionSet.GUEST);
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(value = AUDIT, path = PLACE)
    public List<IndexEntry> index(@BeanParam GuestPath guest) {
        return IndexEntry.of("aliases", "ipset", "options", "problems", "rules");
    }

    /** Returns the options that the file sets. */
    @GET
    @Path("options")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Options options(@BeanParam GuestPath guest) {
        return file(guest).options();
    }

    /** Sets and removes options. */
    @PUT
    @Path("options")
    @Allowed(value = MODIFY, path = PLACE)
    public void setOptions(
            @BeanParam GuestPath guest, @BeanParam OpenParameters options, @BeanParam UpdateParameters update)
            throws InterruptedException {
        file(guest).setOptions(options.values(), update);
    }

    /** Lists the rules in their order. */
    @GET
    @Path("rules")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Rule> rules(@BeanParam GuestPath guest) {
        return file(guest).rules();
    }

    /** Adds a rule. */
    @POST
    @Path("rules")
    @Allowed(value = MODIFY, path = PLACE)
    public void add(
            @BeanParam GuestPath guest,
            @BeanParam RuleFields rule,
            @FormParam("pos") @Field(value = "position of the new rule; default: 0", optional = true) @Nullable
                    Integer pos,
            @BeanParam DigestParameter digest)
            throws InterruptedException {
        file(guest).add(pos == null ? 0 : pos, rule.values(), digest);
    }

    /** Returns a rule. */
    @GET
    @Path("rules/{pos}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Rule rule(
            @BeanParam GuestPath guest, @PathParam("pos") @Field("position of the rule, from 0") int pos) {
        return file(guest).rule(pos);
    }

    /** Changes or moves a rule. */
    @PUT
    @Path("rules/{pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void change(
            @BeanParam GuestPath guest,
            @PathParam("pos") @Field("position of the rule, from 0") int pos,
            @BeanParam RuleFields rule,
            @FormParam("moveto") @Field(value = RuleFile.MOVE, optional = true) @Nullable Integer moveto,
            @BeanParam UpdateParameters update)
            throws InterruptedException {
        file(guest).change(pos, rule.values(), moveto, update);
    }

    /** Removes a rule. */
    @DELETE
    @Path("rules/{pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void remove(
            @BeanParam GuestPath guest,
            @PathParam("pos") @Field("position of the rule, from 0") int pos,
            @BeanParam DigestParameter digest)
            throws InterruptedException {
        file(guest).remove(pos, digest);
    }

    /** Lists the lines that are skipped or lack their full effect. */
    @GET
    @Path("problems")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.LineProblem> problems(@BeanParam GuestPath guest) {
        return file(guest).problems();
    }

    /** Lists the aliases. */
    @GET
    @Path("aliases")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Alias> aliases(@BeanParam GuestPath guest) {
        return file(guest).aliases();
    }

    /** Lists the IP sets. */
    @GET
    @Path("ipset")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.IpSet> sets(@BeanParam GuestPath guest) {
        return file(guest).sets();
    }
}
