package org.quorate.firewall.operations;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Reads and edits the security groups of {@code cluster.fw}. */
@Component
@Placeholders({
    "RULES=/cluster/firewall/groups/{group}",
    "NOUN=group",
    "ID={group}",
    "OWNER=a security group",
    "AUDIT=Sys.Audit",
    "MODIFY=Sys.Modify",
    "PLACE=/"
})
public final class SecurityGroupOperations extends RuleOperations<SecurityGroupOperations.Target>
        implements OperationProvider {
    private final RuleFile file;

    /** The group that a call names. */
    public record Target(
            @Field("name of the security group") ObjectName group) {}

    /** Creates the operations. */
    @Activate
    public SecurityGroupOperations(
            @Reference ClusterTree tree, @Reference Demands demands, @Reference ApiCompatibility compatibility) {
        super(compatibility);
        file = new RuleFile(tree, demands, FirewallFile.CLUSTER, OptionSet.CLUSTER);
    }

    @Override
    RuleFile file(Target target) {
        return file.ofGroup(target.group.text());
    }

    @Operation("List the security groups.\nThe rules of a guest can use them, so any user may read their names.")
    @Route("GET /cluster/firewall/groups")
    @Command("firewall group list")
    @Allowed(Allowed.USERS)
    public List<FirewallReplies.Group> groups() {
        return file.list(
                FirewallDocument::groups,
                (group, digest) ->
                        new FirewallReplies.Group(group.name(), FirewallReplies.present(group.comment()), digest));
    }

    @Operation("Add or rename a security group.")
    @Route("POST /cluster/firewall/groups")
    @Command("firewall group add {group}")
    @Allowed(MODIFY)
    public void saveGroup(
            Target target,
            @Field("existing group that gets the name and the comment") Optional<ObjectName> rename,
            Comment comment,
            DigestParameter digest)
            throws InterruptedException {
        new Sections(file, NameKind.GROUP)
                .save(target.group.text(), rename.map(ObjectName::text), comment.comment(), digest);
    }

    @Operation("Remove an unused security group.")
    @Route("DELETE /cluster/firewall/groups/{group}")
    @Command("firewall group remove {group}")
    @Allowed(MODIFY)
    public void removeGroup(Target target, @Field("also remove its rules") boolean force) throws InterruptedException {
        new Sections(file, NameKind.GROUP).remove(target.group.text(), force);
    }
}
