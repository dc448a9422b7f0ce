package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallFile;

/** The rules for a node's own traffic. Immutable. */
public final class HostRules {
    private final boolean enabled;
    private final boolean neighborDiscovery;
    private final boolean dropSmurfs;
    private final boolean checkTcpFlags;
    private final String logLimit;
    private final List<Rule> members;
    private final List<Rule> others = new ArrayList<>();

    HostRules(ClusterFile cluster, String content, Site site, Problems problems) {
        var document = problems.parse(content);
        Stream.of(
                        document.aliases().stream().map(FirewallDocument.Entry::line),
                        document.sets().stream().map(FirewallDocument.Section::line),
                        document.groups().stream().map(FirewallDocument.Section::line))
                .flatMap(lines -> lines)
                .forEach(line -> problems.note(
                        line, "aliases, IP sets and groups have no effect in host.fw", "move them to cluster.fw"));
        var options = new Options(document, problems);
        enabled = options.enable(true) && cluster.enabled();
        boolean ndp = options.flag("ndp", true);
        neighborDiscovery = ndp || !site.nodes().ofVersion(6).isEmpty();
        document.options().stream()
                .filter(option -> option.name().equals("ndp") && ndp != neighborDiscovery)
                .forEach(option -> problems.note(
                        option.line(),
                        "ndp: 0 has no effect, because the cluster's IPv6 links need neighbor discovery",
                        "remove the option"));
        dropSmurfs = options.flag("nosmurfs", true);
        checkTcpFlags = options.flag("tcpflags", false);
        var logIn = options.level("log_level_in");
        var logOut = options.level("log_level_out");
        options.accept(FirewallFile.NEUTRAL_NODE_OPTIONS);
        options.finish();
        logLimit = cluster.logLimit();

        var names = cluster.names();
        members = ClusterRules.members(site);
        others.add(Rule.blacklist(cluster.blacklist(), logIn));
        others.addAll(ClusterRules.neighbors(site, names.localNetwork()));
        others.addAll(
                new RuleReader(RuleReader.Context.HOST, names, cluster.groups(), new TrafficParser(site), problems)
                        .read(document.rules()));
        others.addAll(cluster.rules());
        others.addAll(
                ClusterRules.management(site, names.set("management").orElse(Addresses.NONE), names.localNetwork()));
        others.add(Rule.policy(true, cluster.policyIn(), logIn));
        others.add(Rule.policy(false, cluster.policyOut(), logOut));
    }

    /** Returns whether the rules would accept the same connection again. */
    public boolean accepts(Login login) {
        return !enabled
                || Stream.concat(members.stream(), others.stream())
                                .filter(rule -> rule.inbound()
                                        && (rule.device().isEmpty()
                                                || rule.device().equals(login.device())))
                                .filter(rule -> rule.source().contains(login.client())
                                        && rule.destination().contains(login.local()))
                                .filter(rule -> rule.traffic().matchesConnection(login.port()))
                                .findFirst()
                                .orElseThrow()
                                .action()
                        == Rule.Action.ACCEPT;
    }

    /** Returns the table; empty if the files do not enable it. */
    public String table() {
        if (!enabled) {
            return "";
        }
        var script = new Script(false, logLimit);
        for (boolean inbound : List.of(true, false)) {
            var chain = inbound ? "input" : "output";
            script.add(
                    chain,
                    "type filter hook " + chain + " priority filter; policy accept;",
                    (inbound ? "iif" : "oif") + " \"lo\" accept");
            members.stream().filter(rule -> rule.inbound() == inbound).forEach(rule -> script.add(chain, rule));
            if (neighborDiscovery) {
                script.add(chain, Script.NEIGHBOR_DISCOVERY, Script.ROUTER_ADVERTISEMENT + " accept");
            }
            script.add(chain, Script.CONNECTIONS);
            if (inbound && dropSmurfs) {
                script.add(chain, "ip saddr != 0.0.0.0 fib saddr type { broadcast, multicast } drop");
            }
            if (inbound && checkTcpFlags) {
                script.add(
                        chain,
                        "tcp flags & (fin | syn | rst | ack) == 0 drop",
                        "tcp flags & (fin | syn) == fin | syn drop",
                        "tcp flags & (syn | rst) == syn | rst drop",
                        "tcp flags & (fin | ack) == fin drop");
            }
            others.stream().filter(rule -> rule.inbound() == inbound).forEach(rule -> script.add(chain, rule));
        }
        return script.toString();
    }
}
