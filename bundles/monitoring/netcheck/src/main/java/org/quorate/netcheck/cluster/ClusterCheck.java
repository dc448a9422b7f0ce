package org.quorate.netcheck.cluster;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.group.ProcessGroups;
import org.quorate.netcheck.CheckException;
import org.quorate.netcheck.CheckPlan;
import org.quorate.netcheck.CheckReport;
import org.quorate.netcheck.Defect;
import org.quorate.netcheck.Finding;
import org.quorate.netcheck.NetworkCheck;
import org.quorate.netcheck.Reception;
import org.quorate.netcheck.probe.Judge;
import org.quorate.threads.Supervised;

/** Checks among the members of the ring; on all nodes, so that each takes part when another asks. */
@Component(service = NetworkCheck.class, immediate = true)
public final class ClusterCheck implements NetworkCheck {
    /** Beyond what the plan takes: waiting for silent nodes, the search for sizes, the report. */
    private static final Duration TO_END = Duration.ofSeconds(40);

    private final ActiveConfiguration configuration;
    private final Assembly assembly;
    private final Guests guests = new Guests();
    private final AtomicReference<@Nullable Participation> participation = new AtomicReference<>();

    /** Joins the group. */
    @Activate
    public ClusterCheck(@Reference ProcessGroups groups, @Reference ActiveConfiguration configuration) {
        this.configuration = configuration;
        this.assembly = new Assembly(groups, configuration.members().localNodeId(), this::takePart);
    }

    @Deactivate
    void close() {
        assembly.close();
        guests.close();
        var running = participation.getAndSet(null);
        if (running != null) {
            running.stop();
        }
    }

    private void takePart(Round round) {
        Thread.ofPlatform().daemon().name("quorate-netcheck").start(Supervised.logged(() -> {
            var next = new Participation(assembly(), round, configuration.members());
            participation.set(next);
            next.run();
            participation.compareAndSet(next, null);
        }));
    }

    private Assembly assembly() {
        return assembly;
    }

    @Override
    public CheckReport check(CheckPlan plan, Set<String> nodes) throws CheckException, InterruptedException {
        var members = configuration.members();
        var present = new TreeSet<>(assembly.members());
        var taking = taking(members, present, nodes);
        var key = new byte[MessageCodec.KEY_BYTES];
        var random = new SecureRandom();
        random.nextBytes(key);
        boolean multicast = configuration.cluster().totem().transport().equals("udp");
        var wanted = multicast ? plan.withMulticast() : plan;
        var begin = new Message.Begin(random.nextLong(), key, wanted, taking);
        var round = assembly.ask(begin);
        try {
            var outcome = await(
                    round.outcome(),
                    TO_END.plusNanos(wanted.durationNanos()),
                    "not all nodes reported their results; see the log of each node");
            return report(wanted, members, taking, nodes.isEmpty(), outcome);
        } finally {
            assembly.say(new Message.End(begin.id()));
        }
    }

    @Override
    public Reception receive() throws CheckException {
        return guests.receive(configuration.members());
    }

    private static Set<Integer> taking(ClusterMembers members, Set<Integer> present, Set<String> nodes)
            throws CheckException {
        var taking = new TreeSet<Integer>();
        for (var name : nodes) {
            var node = members.nodes().stream()
                    .filter(candidate -> candidate.name().equals(name)
                            || text(candidate.nodeId()).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new CheckException("unknown node " + name + "; the nodes are "
                            + String.join(
                                    ", ",
                                    members.nodes().stream()
                                            .map(ResolvedNode::name)
                                            .toList())));
            if (!present.contains(node.nodeId())) {
                throw new CheckException("node " + name
                        + " is not currently a member, or does not run the network check; see 'quorate feature list' on it, or run 'quorate"
                        + " netcheck' on both machines");
            }
            taking.add(node.nodeId());
        }
        if (nodes.isEmpty()) {
            members.nodes().stream()
                    .map(ResolvedNode::nodeId)
                    .filter(present::contains)
                    .forEach(taking::add);
        }
        taking.add(members.localNodeId());
        if (taking.size() < 2) {
            throw new CheckException(
                    "this node is the only member that runs the network check: a check needs a second node; see 'pvecm nodes' and 'quorate feature list'");
        }
        return taking;
    }

    private static <T> T await(CompletableFuture<T> future, Duration deadline, String problem)
            throws CheckException, InterruptedException {
        try {
            return future.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            throw new CheckException(problem);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof CheckException refused
                    ? refused
                    : new CheckException(String.valueOf(e.getMessage()));
        }
    }

    private static CheckReport report(
            CheckPlan plan, ClusterMembers members, Set<Integer> taking, boolean all, Round.Outcome outcome)
            throws CheckException {
        var halves = new HashMap<String, byte[]>();
        var hints = new ArrayList<Finding>();
        for (var node : members.nodes()) {
            var ready = outcome.ready().get(node.nodeId());
            var found = outcome.found().get(node.nodeId());
            if (found != null) {
                halves.put(node.name(), found.halves());
                hints.addAll(bonds(found.hints()));
            } else if (taking.contains(node.nodeId())) {
                hints.add(absent(node, true, ready == null ? "it left the cluster during the check" : ready.problem()));
            } else if (all) {
                hints.add(absent(node, false, "it is not currently a member, or does not run the network check"));
            }
        }
        try {
            return new CheckReport(Judge.ofAll(plan, halves), hints);
        } catch (IOException e) {
            throw new CheckException(String.valueOf(e.getMessage()));
        }
    }

    private static List<Finding> bonds(List<String> texts) {
        var findings = new ArrayList<Finding>();
        for (int i = 0; i + 1 < texts.size(); i += 2) {
            findings.add(new Finding(Defect.BOND, false, texts.get(i), texts.get(i + 1)));
        }
        return findings;
    }

    private static Finding absent(ResolvedNode node, boolean failed, String why) {
        return new Finding(
                Defect.SILENT,
                failed,
                node.name() + " did not take part: " + (why.isEmpty() ? "it reported no results" : why),
                "see its log and 'quorate feature list' on it, and repeat the check; 'quorate netcheck' works without a cluster");
    }

    private static String text(int nodeId) {
        return Integer.toUnsignedString(nodeId);
    }
}
