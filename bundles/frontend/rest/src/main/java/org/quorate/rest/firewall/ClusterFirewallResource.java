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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.filter.Firewall;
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

/** {@code /cluster/firewall}: the file {@code cluster.fw}. */
@Component(service = ClusterFirewallResource.class)
@JakartarsResource
@Path("cluster/firewall")
public final class ClusterFirewallResource {
    private static final String AUDIT = "Sys.Audit";
    private static final String MODIFY = "Sys.Modify";

    private final Supplier<Firewall> firewall;
    private final RuleFile file;

    /** Creates the resource. */
    @Activate
    public ClusterFirewallResource(@Reference ClusterTree tree, @Reference Demands demands) {
        firewall = FeatureServices.of(demands, Firewall.class, Subsystem.FIREWALL);
        file = new RuleFile(new ConfigFiles(tree), firewall, FirewallFile.CLUSTER, OptionSet.CLUSTER);
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index() {
        return IndexEntry.of("aliases", "groups", "ipset", "macros", "options", "problems", "rules");
    }

    /** Returns the options that the file sets. */
    @GET
    @Path("options")
    @Allowed(AUDIT)
    public FirewallReplies.Options options() {
        return file.options();
    }

    /** Sets and removes options. */
    @PUT
    @Path("options")
    @Allowed(MODIFY)
    public void setOptions(@BeanParam OpenParameters options, @BeanParam UpdateParameters update)
            throws InterruptedException {
        file.setOptions(options.values(), update);
    }

    /** Lists the rules in their order. */
    @GET
    @Path("rules")
    @Allowed(AUDIT)
    public List<FirewallReplies.Rule> rules() {
        return file.rules();
    }

    /** Adds a rule. */
    @POST
    @Path("rules")
    @Allowed(MODIFY)
    public void add(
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
    @Allowed(AUDIT)
    public FirewallReplies.Rule rule(@PathParam("pos") @Field("position of the rule, from 0") int pos) {
        return file.rule(pos);
    }

    /** Changes or moves a rule. */
    @PUT
    @Path("rules/{pos}")
    @Allowed(MODIFY)
    public void change(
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
    @Allowed(MODIFY)
    public void remove(
            @PathParam("pos") @Field("position of the rule, from 0") int pos, @BeanParam DigestParameter digest)
            throws InterruptedException {
        file.remove(pos, digest);
    }

    /** Lists the lines that are skipped or lack their full effect. */
    @GET
    @Path("problems")
    @Allowed(AUDIT)
    public List<FirewallReplies.LineProblem> problems() {
        return file.problems();
    }

    /** Lists the aliases. */
    @GET
    @Path("aliases")
    @Allowed(AUDIT)
    public List<FirewallReplies.Alias> aliases() {
        return file.aliases();
    }

    /** Lists the IP sets. */
    @GET
    @Path("ipset")
    @Allowed(AUDIT)
    public List<FirewallReplies.IpSet> sets() {
        return file.sets();
    }

    /** Lists the security groups. A guest's rules can use them, so any user may read their names. */
    @GET
    @Path("groups")
    @Allowed(Allowed.USERS)
    public List<FirewallReplies.Group> groups() {
        return file.groups();
    }

    /** Lists the macros. */
    @GET
    @Path("macros")
    @Allowed(Allowed.USERS)
    public List<FirewallReplies.Macro> macros() {
        return firewall.get().macros().entrySet().stream()
                .map(macro -> new FirewallReplies.Macro(macro.getKey(), macro.getValue()))
                .toList();
    }
}
