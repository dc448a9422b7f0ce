package org.quorate.cli.cman;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cli.cman.Membership.Node;
import org.quorate.launcher.StartException;

/** Converts failover domains into {@code ha/groups.cfg}. */
final class FailoverDomains {
    /** In rgmanager, 1 is the highest priority and 100 the lowest. In a group, the larger number wins. */
    private static final int LOWEST_PRIORITY = 100;

    private final Names names = new Names();
    private final Map<String, String> groups = new HashMap<>();
    private final List<String> sections = new ArrayList<>();

    FailoverDomains(List<Element> managers, List<Node> nodes, Report report) throws StartException {
        for (var manager : managers) {
            for (var list : manager.children("failoverdomains")) {
                for (var domain : list.children("failoverdomain")) {
                    add(domain, nodes, report);
                }
            }
        }
    }

    private void add(Element domain, List<Node> nodes, Report report) throws StartException {
        boolean ordered = domain.flag("ordered", false);
        var members = new ArrayList<String>();
        for (var member : domain.children("failoverdomainnode")) {
            var name = member.text("name");
            var node = nodes.stream()
                    .filter(known ->
                            known.address().equals(name) || known.name().equals(name))
                    .findFirst();
            // As in rgmanager, a priority has no effect in an unordered domain.
            int priority = member.number("priority", 1, 0, LOWEST_PRIORITY);
            if (node.isEmpty()) {
                report.omit(member, "the cluster has no such node, so it is not in the group");
            } else {
                members.add(node.get().name() + (ordered ? ":" + (LOWEST_PRIORITY + 1 - priority) : ""));
            }
        }
        if (members.isEmpty() || groups.containsKey(domain.text("name"))) {
            report.omit(domain, "it has no node of the cluster or repeats a name, so no group is created for it");
            return;
        }
        var group = names.unique(domain.text("name"));
        groups.put(domain.text("name"), group);
        sections.add("group: " + group + "\n\tnodes " + String.join(",", members) + "\n"
                + (domain.flag("restricted", false) ? "\trestricted 1\n" : "")
                + (domain.flag("nofailback", false) ? "\tnofailback 1\n" : ""));
    }

    Optional<String> group(String domain) {
        return Optional.ofNullable(groups.get(domain));
    }

    List<String> sections() {
        return sections;
    }
}
