package org.quorate.config.plan;

import static org.quorate.config.plan.Moment.AT_LAST;
import static org.quorate.config.plan.Moment.AT_ONCE;
import static org.quorate.config.plan.Moment.BEFORE_ALL;
import static org.quorate.config.plan.Moment.RESTART;
import static org.quorate.config.plan.Moment.TOGETHER;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.ConfigurationException;
import org.quorate.config.HeuristicsOptions;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.config.QuorumOptions;

/**
 * Finds the steps from one configuration to another. New links, nodes and keys are added before old ones are let go; a
 * timeout is raised before anything is done more slowly, and lowered after everything is done sooner.
 */
public final class Planner {
    /** Keys that have been told with another step, or that say nothing to a running node, are left out. */
    private static final Set<String> TOLD = Set.of(
            "version",
            "config_version",
            "cluster_name",
            "secauth",
            "crypto_model",
            "key",
            "keyfile",
            "token_coefficient");

    private final Configured before;
    private final Configured after;
    private final List<Step> steps = new ArrayList<>();

    private Planner(Configured before, Configured after) {
        this.before = before;
        this.after = after;
    }

    /**
     * The steps.
     *
     * @throws ConfigurationException if there is no way while the cluster runs; with the rules and what to do instead
     */
    public static Plan plan(Configured before, Configured after) throws ConfigurationException {
        Impossible.check(before, after);
        return new Planner(before, after).plan();
    }

    private Plan plan() {
        var way = sameTransport() ? Relocation.of(before.addresses(), after.addresses()) : Relocation.BY_SESSION;
        nodes();
        links(way);
        transport();
        key();
        times();
        options();
        if (way == Relocation.BY_RESTART) {
            steps.replaceAll(step -> step.at(RESTART)); // all that the ring is told, as it is told as a whole
        }
        votes();
        restart();
        if (steps.stream().anyMatch(step -> step.moment() == TOGETHER)) {
            steps.add(new Step(BEFORE_ALL, "all members have loaded the new configuration", "", ""));
        }
        steps.sort(Comparator.comparing(Step::moment));
        return new Plan(before.cluster().configVersion(), after.cluster().configVersion(), steps);
    }

    private boolean sameTransport() {
        return before.cluster()
                .totem()
                .transport()
                .equals(after.cluster().totem().transport());
    }

    private void step(Moment moment, String what, Object from, Object to) {
        steps.add(new Step(moment, what, from.toString(), to.toString()));
    }

    private void nodes() {
        for (var node : after.members().nodes()) {
            if (before.node(node.nodeId()).isEmpty()) {
                step(AT_ONCE, "add node " + name(node), "", addresses(node));
            }
        }
        for (var node : before.members().nodes()) {
            if (after.node(node.nodeId()).isEmpty()) {
                step(TOGETHER, "remove node " + name(node), addresses(node), "");
            }
        }
    }

    private void links(Relocation way) {
        var kept = new TreeSet<>(after.links());
        boolean letsGo = false;
        for (int link : after.links()) {
            if (!before.links().contains(link)) {
                step(AT_ONCE, "add link " + link, "", addresses(after, link));
            }
        }
        for (int link : before.links()) {
            if (!after.links().contains(link)) {
                letsGo = true;
                step(TOGETHER, "remove link " + link, addresses(before, link), "");
                continue;
            }
            for (var node : after.members().nodes()) {
                var from = before.node(node.nodeId()).map(old -> old.addresses().get(link));
                var to = node.addresses().get(link);
                if (from.isPresent() && to != null && !from.get().equals(to)) {
                    letsGo = true;
                    kept.remove(link);
                    step(TOGETHER, "move node " + name(node) + " on link " + link, text(from.get()), text(to));
                }
            }
        }
        if (letsGo && way == Relocation.BY_LINKS) {
            step(BEFORE_ALL, "each member has one of the links " + kept + " to each other", "", "");
        } else if (way == Relocation.BY_SESSION) {
            step(
                    BEFORE_ALL,
                    "all members reach each other there; with corosync members: until all are restarted",
                    "",
                    "");
        }
    }

    private void transport() {
        var from = before.cluster().totem().transport();
        var to = after.cluster().totem().transport();
        if (!from.equals(to)) {
            step(TOGETHER, "exchange the transport", from, to);
        }
    }

    private void key() {
        var from = before.encryption();
        var to = after.encryption();
        boolean other = from.equals(to) && !before.key().equals(after.key());
        if (other || !from.equals(to)) {
            var after = other ? to + " with another key" : to;
            step(AT_ONCE, "accept encryption", from, after);
            step(TOGETHER, "send with encryption", from, after);
            step(AT_LAST, "forget encryption", from, "");
        }
    }

    private void times() {
        var from = before.cluster().totem();
        var to = after.cluster().totem();
        raisedFirst("token", from.tokenMillis(), to.tokenMillis());
        set(
                after.cluster().usesHeartbeats() ? TOGETHER : AT_ONCE,
                "failure detection",
                detection(before),
                detection(after));
        raisedFirst("consensus", from.consensusMillis(), to.consensusMillis());
        loweredFirst("token_retransmit", from.tokenRetransmitMillis(), to.tokenRetransmitMillis());
        loweredFirst("hold", from.holdMillis(), to.holdMillis());
        loweredFirst("join", from.joinMillis(), to.joinMillis());
        loweredFirst("merge", from.mergeMillis(), to.mergeMillis());
        loweredFirst("window_size", from.windowSize(), to.windowSize());
        loweredFirst("max_messages", from.maxMessages(), to.maxMessages());
        raisedFirst("fail_recv_const", from.failRecvConst(), to.failRecvConst());
        raisedFirst("seqno_unchanged_const", from.seqnoUnchangedConst(), to.seqnoUnchangedConst());
        set(AT_ONCE, "miss_count_const", from.missCountConst(), to.missCountConst());
        set(AT_ONCE, "link_mode", from.linkMode(), to.linkMode());
        set(sameTransport() ? RESTART : TOGETHER, "netmtu", from.netMtuBytes(), to.netMtuBytes());
    }

    private static String detection(Configured configured) {
        return configured.cluster().usesHeartbeats() ? "heartbeats" : "token timeout";
    }

    private void raisedFirst(String key, int from, int to) {
        set(to > from ? AT_ONCE : TOGETHER, key, from, to);
    }

    private void loweredFirst(String key, int from, int to) {
        set(to < from ? AT_ONCE : TOGETHER, key, from, to);
    }

    private void set(Moment moment, String key, Object from, Object to) {
        if (!from.equals(to)) {
            step(moment, "set " + key, from, to);
        }
    }

    private void options() {
        var from = before.cluster().totem().options();
        var to = after.cluster().totem().options();
        var keys = new TreeSet<>(from.keySet());
        keys.addAll(to.keySet());
        for (var key : keys) {
            if (!TOLD.contains(key) && !key.endsWith(".mcastport") && !key.endsWith(".linknumber")) {
                var old = from.getOrDefault(key, "default");
                var next = to.getOrDefault(key, "default");
                if (key.endsWith(".knet_transport") && !old.equals(next)) {
                    step(AT_ONCE, "ignore " + key + " (links always use UDP)", old, next);
                } else {
                    set(AT_ONCE, key, old, next);
                }
            }
        }
    }

    private void votes() {
        for (var node : after.members().nodes()) {
            before.node(node.nodeId())
                    .ifPresent(old -> set(AT_ONCE, "votes of node " + name(node), old.votes(), node.votes()));
        }
        var from = before.cluster().quorum();
        var to = after.cluster().quorum();
        boolean recount = !from.expectedVotes().equals(to.expectedVotes())
                || from.twoNode() != to.twoNode()
                || !from.device().equals(to.device());
        if (recount && from.provider().equals(to.provider())) {
            step(AT_ONCE, "count votes by the new quorum section", "", "");
        }
        QuorumDiskOptions.of(before.cluster())
                .ifPresent(old -> QuorumDiskOptions.of(after.cluster()).ifPresent(next -> disk(old, next)));
        var heuristics = HeuristicsOptions.of(after.cluster());
        var previous = HeuristicsOptions.of(before.cluster());
        if ((heuristics.enabled() || previous.enabled()) && !heuristics.equals(previous)) {
            step(AT_ONCE, heuristics.enabled() ? "run the new heuristics" : "stop running heuristics", "", "");
        }
    }

    private void disk(QuorumDiskOptions from, QuorumDiskOptions to) {
        var prefix = QuorumDiskOptions.SECTION + ".";
        set(
                AT_ONCE,
                prefix + "device",
                from.device().orElse("none"),
                to.device().orElse("none"));
        set(AT_ONCE, prefix + "label", from.label().orElse("none"), to.label().orElse("none"));
        set(AT_ONCE, prefix + "id", from.id().orElse("none"), to.id().orElse("none"));
        set(AT_ONCE, prefix + "start_alone", from.startAlone() ? "yes" : "no", to.startAlone() ? "yes" : "no");
        new TreeMap<>(to.slots())
                .forEach((node, slot) -> set(
                        AT_ONCE,
                        prefix + "slot_" + Integer.toUnsignedString(node),
                        from.slots().getOrDefault(node, slot),
                        slot));
    }

    private void restart() {
        set(
                RESTART,
                "cluster_name",
                before.cluster().clusterName(),
                after.cluster().clusterName());
        quorumAtStart("provider", quorum -> quorum.provider().orElse("none"));
        quorumAtStart(
                "wait_for_all", quorum -> quorum.waitForAll().map(Planner::flag).orElse("default"));
        quorumAtStart("last_man_standing", quorum -> flag(quorum.lastManStanding()));
        quorumAtStart("last_man_standing_window", QuorumOptions::lastManStandingWindowMillis);
        quorumAtStart("auto_tie_breaker", quorum -> quorum.autoTieBreakerNode().orElse("off"));
        quorumAtStart("allow_downscale", quorum -> flag(quorum.allowDownscale()));
        quorumAtStart("expected_votes_tracking", quorum -> flag(quorum.expectedVotesTracking()));
    }

    /** Plans a quorum option that a node reads only when it starts. */
    private void quorumAtStart(String key, Function<QuorumOptions, Object> value) {
        set(
                RESTART,
                "quorum." + key,
                value.apply(before.cluster().quorum()),
                value.apply(after.cluster().quorum()));
    }

    private static String flag(boolean on) {
        return on ? "1" : "0";
    }

    private static String name(ResolvedNode node) {
        return node.name() + " (" + Integer.toUnsignedString(node.nodeId()) + ")";
    }

    private static String addresses(ResolvedNode node) {
        return node.addresses().values().stream().map(Planner::text).collect(Collectors.joining(" "));
    }

    private static String addresses(Configured configured, int link) {
        return configured.members().nodes().stream()
                .map(node -> node.addresses().get(link))
                .filter(Objects::nonNull)
                .map(Planner::text)
                .collect(Collectors.joining(" "));
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + "," + address.getPort();
    }
}
