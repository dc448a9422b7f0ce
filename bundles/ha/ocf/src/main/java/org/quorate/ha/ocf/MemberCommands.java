package org.quorate.ha.ocf;

import java.util.ArrayList;
import java.util.List;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.tree.ClusterTree;

/** Shows the members of groups and the roles of promotable services. */
@Component(service = MemberCommands.class)
@GogoCommand(scope = "ha", function = "members")
public final class MemberCommands {
    private final HighAvailability availability;
    private final MemberFiles files;

    /** A member of a group, or an instance of a promotable service, whose {@code member} is a hyphen. */
    public record Member(String service, String member, String agent, String node, String state) {}

    /** Creates the commands. */
    @Activate
    public MemberCommands(@Reference HighAvailability availability, @Reference ClusterTree tree) {
        this.availability = availability;
        this.files = new MemberFiles(tree);
    }

    /** Shows the members of OCF groups and the roles of promotable services. */
    @Descriptor("Shows the members of OCF groups and the roles of promotable services")
    public List<Member> members() {
        var status = availability.status();
        var configuration = availability.configuration();
        var rows = new ArrayList<Member>();
        for (var service : MemberService.services(status, Group.TYPE)) {
            for (var member : Group.members(MemberService.resource(service, configuration))) {
                rows.add(row(status, service, Group.name(member), member.agentName(), service.node()));
            }
        }
        for (var service : MemberService.services(status, Instance.TYPE)) {
            var options = MemberService.resource(service, configuration).options();
            var listed = Instance.nodes(options);
            for (var node :
                    listed.isEmpty() ? status.nodes().stream().map(HaNode::name).toList() : listed) {
                rows.add(row(status, service, MemberFiles.INSTANCE, options.getOrDefault(Primitive.AGENT, ""), node));
            }
        }
        return rows;
    }

    private Member row(HaStatus status, HaService service, String member, String agent, String node) {
        if (node.isEmpty()) {
            return new Member(service.id(), member, agent, "-", MemberState.STOPPED.word());
        }
        boolean reachable = status.nodes().stream()
                .anyMatch(each -> each.name().equals(node)
                        && (each.state() == HaNode.State.ONLINE || each.state() == HaNode.State.MAINTENANCE));
        var state = status.isStale() ? "stale" : reachable ? files.state(node, service.id(), member) : "unknown";
        return new Member(service.id(), member, agent, node, state);
    }
}
