package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.config.RulesFile;
import org.quorate.ha.manager.NodeView.Presence;

/** Services that belong together are placed and moved as one set. */
class AffinitySetsTest {
    private static final String ALL = together("all", "a,b,c");

    private final Map<String, String> running = new TreeMap<>();
    private String options = "";
    private String rules = "";
    private Plan plan = Plan.NONE;

    private static String ids(String names) {
        return "ocf:" + names.replace(",", ",ocf:");
    }

    private static String together(String rule, String names) {
        return "resource-affinity: " + rule + "\n\taffinity positive\n\tresources " + ids(names) + "\n";
    }

    private static String apart(String rule, String names) {
        return together(rule, names).replace("positive", "negative");
    }

    private static String on(String rule, String names, String nodes) {
        return "node-affinity: " + rule + "\n\tresources " + ids(names) + "\n\tnodes " + nodes + "\n";
    }

    /** Starts the services a, b, c and so on, on these nodes. */
    private void start(String rules, String... nodes) {
        this.rules = rules;
        var services = new TreeMap<String, Assignment>();
        for (var node : nodes) {
            var id = "ocf:" + (char) ('a' + running.size());
            running.put(id, node);
            services.put(id, Assignment.NEW.to(ServiceState.STARTED, node));
        }
        plan = new Plan(services, Set.of());
    }

    private World world() {
        var nodes = new TreeMap<String, NodeView>();
        var claims = new TreeMap<String, List<Claim>>();
        for (var node : List.of("n1", "n2", "n3")) {
            var reports = new TreeMap<String, Report>();
            running.forEach(
                    (id, at) -> reports.put(id, at.equals(node) ? new Report.Running(true) : new Report.Stopped()));
            nodes.put(node, new NodeView(Presence.ONLINE, true, reports, Map.of(), ""));
        }
        running.forEach((id, at) -> claims.put(id, List.of(new Claim(at, "boot", 1, Map.of()))));
        var resources = running.keySet().stream()
                .map(id -> id.replace(":", ": ") + "\n" + (id.equals("ocf:c") ? options : ""))
                .collect(Collectors.joining());
        return new World(1, ResourcesFile.parse(resources), RulesFile.parse(rules), nodes, claims);
    }

    /** Follows the plans until nothing moves, and returns the nodes of the services. */
    private List<String> settle() {
        for (int round = 0; round < 10; round++) {
            var before = plan;
            plan = Manager.plan(world(), Manager.plan(world(), plan));
            plan.services().forEach((id, assignment) -> running.put(id, assignment.node()));
            if (plan.equals(before)) {
                return List.copyOf(running.values());
            }
        }
        throw new AssertionError("the services keep moving: " + running);
    }

    private String refusal(String service, String node) {
        return Relocations.refusal(world(), plan, new Request.Relocate(service, node))
                .orElse("accepted");
    }

    @Test
    void rulesThatShareAServiceFormOneSet() {
        start(together("r", "a,b") + together("s", "b,c") + together("t", "c,d"), "n1", "n1", "n2", "n2");
        assertThat(Set.copyOf(settle())).hasSize(1);
    }

    @Test
    void theNodeAffinityOfOneMemberAppliesToAll() {
        start(ALL + on("home", "c", "n3"), "n1", "n1", "n1");
        assertThat(settle()).containsOnly("n3");
    }

    @Test
    void aSetStaysIfThatMemberHasNoFailback() {
        options = "\tfailback 0\n";
        start(ALL + on("home", "c", "n3"), "n1", "n1", "n1");
        assertThat(settle()).containsOnly("n1");
    }

    @Test
    void theRestrictionsOfAllMembersApply() {
        var strict = "\tstrict 1\n";
        start(ALL + on("r", "a", "n1,n3") + strict + on("s", "b", "n2,n3") + strict, "n1", "n2", "n1");
        assertThat(settle()).containsOnly("n3");
    }

    @Test
    void theNegativeAffinityOfOneMemberAppliesToAll() {
        start(ALL + apart("r", "c,d") + on("pin", "d", "n1") + "\tstrict 1\n", "n1", "n1", "n1", "n1");
        assertThat(settle()).containsExactly("n2", "n2", "n2", "n1");
        assertThat(refusal("ocf:a", "n1"))
                .isEqualTo(
                        "the rule 'all' keeps it together with ocf:c, and the rule 'r' keeps it apart from ocf:d, which is on n1");
    }

    @Test
    void movingAnyMemberMovesTheSet() {
        start(ALL, "n1", "n1", "n1");
        assertThat(refusal("ocf:b", "n3")).isEqualTo("accepted");
        plan = Relocations.apply(world(), plan, new Request.Relocate("ocf:b", "n3"));
        assertThat(settle()).containsOnly("n3");
    }

    @Test
    void aSetReturnsAfterMaintenance() {
        start(ALL, "n3", "n3", "n3");
        plan = new Request.Maintenance("n3", true).in(plan);
        assertThat(settle()).containsOnly("n1");
        plan = new Request.Maintenance("n3", false).in(plan);
        assertThat(settle()).containsOnly("n3");
    }

    @Test
    void separationWinsInAContradictorySet() {
        start(ALL + apart("r", "a,b"), "n1", "n1", "n1");
        var nodes = settle();
        assertThat(nodes.get(0)).isNotEqualTo(nodes.get(1));
        assertThat(nodes.get(2)).isIn(nodes.get(0), nodes.get(1));
    }
}
