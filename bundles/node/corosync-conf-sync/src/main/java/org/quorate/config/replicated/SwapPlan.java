package org.quorate.config.replicated;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterTransport.SwapException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.replicated.MemberSurvey.Report;

/**
 * How a swap changes {@code corosync.conf}.
 *
 * @param next the file that selects the transport
 */
record SwapPlan(Method method, CorosyncConf next) {
    enum Method {
        /** The files select the transport already; only the ring has yet to switch. */
        WAIT,
        /** Tries the file on all members, and confirms it. */
        TRIAL,
        /** Writes the replicated file, because the members have no common state to which a trial could revert. */
        WRITE,
        /** Writes this node's file, because the cluster has no replicated one and cannot have one. */
        PER_NODE
    }

    /**
     * What is known of the cluster.
     *
     * @param present the newer of this node's file and the replicated one
     * @param shared the replicated file, if there is a valid one
     * @param reports by node name; members of an older release have none
     * @param offline the names of the configured nodes that are not members
     * @param canTry whether all members support trials, and have completed the previous change
     */
    record Facts(
            ClusterConfig present,
            Optional<ClusterConfig> shared,
            Map<String, Report> reports,
            Collection<String> offline,
            boolean canTry) {}

    /** Chooses the method, or lists all nodes that prevent the swap. */
    static SwapPlan of(String transport, boolean force, Facts facts) throws SwapException {
        var problems = new ArrayList<String>();
        facts.reports.forEach((node, report) -> {
            if (!report.problem().isEmpty()) {
                problems.add(node + ": " + report.problem());
            }
        });
        refuseIfAny(problems);

        var present = facts.present;
        long digest = MemberSurvey.digest(present.document());
        var differing = new ArrayList<>(facts.reports.entrySet().stream()
                .filter(report -> report.getValue().digest() != digest)
                .map(Map.Entry::getKey)
                .toList());
        boolean selected = present.totem().transport().equals(transport);
        if (facts.shared.isEmpty()
                && (!differing.isEmpty() || present.totem().options().containsKey("key"))) {
            return new SwapPlan(
                    Method.PER_NODE,
                    selected ? present.document() : selecting(present.document(), transport, present.configVersion()));
        }

        long highest = Stream.concat(
                        Stream.of(present.configVersion()),
                        facts.reports.values().stream().map(Report::version))
                .max(Long::compareUnsigned)
                .orElseThrow();
        if (facts.shared
                .filter(file -> MemberSurvey.digest(file.document()) != digest)
                .isPresent()) {
            differing.add("the cluster file system");
        }
        if (!differing.isEmpty()) {
            problems.add("the swap would discard the different corosync.conf of " + String.join(", ", differing) + "; "
                    + Splits.remedy(highest));
        }
        if (!facts.offline.isEmpty()
                && 2 * facts.offline.size() >= present.nodes().size()
                && !selected) {
            problems.add("the ring switches only if more than half of the nodes are members; start "
                    + String.join(", ", facts.offline));
        } else if (!force) {
            facts.offline.forEach(node ->
                    problems.add(node + ": it is offline, and may lack the transport; start it, or use --force"));
        }
        refuseIfAny(problems);

        if (selected
                && facts.shared
                        .filter(file -> file.configVersion() == highest
                                && file.totem().transport().equals(transport))
                        .isPresent()) {
            return new SwapPlan(Method.WAIT, present.document());
        }
        boolean common =
                facts.reports.values().stream().allMatch(report -> report.version() == present.configVersion());
        return new SwapPlan(
                facts.canTry && common && !selected && !present.nodes().isEmpty() ? Method.TRIAL : Method.WRITE,
                selecting(present.document(), transport, highest));
    }

    /** Returns the file with this transport, and the version that follows the given one. */
    static CorosyncConf selecting(CorosyncConf file, String transport, long previousVersion) {
        return file.with("totem.transport", transport)
                .with("totem.config_version", Long.toUnsignedString(previousVersion + 1));
    }

    private static void refuseIfAny(List<String> problems) throws SwapException {
        if (!problems.isEmpty()) {
            throw new SwapException(String.join("\n", problems) + "\nnothing was changed");
        }
    }
}
