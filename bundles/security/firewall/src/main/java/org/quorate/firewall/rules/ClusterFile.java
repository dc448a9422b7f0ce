package org.quorate.firewall.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.firewall.rules.Rule.Action;
import org.quorate.pve.formats.FirewallFile;

/** The validated content of cluster.fw. */
record ClusterFile(
        boolean enabled,
        Action policyIn,
        Action policyOut,
        String logLimit,
        Names names,
        Map<String, List<Rule>> groups,
        List<Rule> rules) {
    static ClusterFile read(String content, Site site, Problems problems) {
        var document = problems.parse(content);
        var names = new Names(document, site.localNetwork(), problems);
        var traffic = new TrafficParser(site);
        var groups = new HashMap<String, List<Rule>>();
        var groupReader = new RuleReader(RuleReader.Context.GROUP, names, Map.of(), traffic, problems);
        document.groups()
                .forEach(group -> groups.put(group.name().toLowerCase(Locale.ROOT), groupReader.read(group.items())));
        var options = new Options(document, problems);
        var file = new ClusterFile(
                options.enable(false),
                options.policy("policy_in", Action.DROP),
                options.policy("policy_out", Action.ACCEPT),
                options.logLimit(),
                names,
                groups,
                new RuleReader(RuleReader.Context.HOST, names, groups, traffic, problems).read(document.rules()));
        options.accept(FirewallFile.NEUTRAL_CLUSTER_OPTIONS);
        options.finish();
        return file;
    }

    Addresses blacklist() {
        return names.set("blacklist").orElse(Addresses.NONE);
    }
}
