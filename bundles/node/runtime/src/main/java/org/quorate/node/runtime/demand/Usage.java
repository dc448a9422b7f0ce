package org.quorate.node.runtime.demand;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Subsystem;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.TreeException;

/** Determines why a node needs a subsystem. Unlike {@link Triggers}, it ignores the files that remain after the last use. */
record Usage(NodeFiles files, ClusterStatus status, NodeIdentity self) {
    private static final String RESOURCES = "ha/resources.cfg";
    private static final String HA_MANAGES =
            "HA manages %s; to end HA on all nodes, remove %s with 'ha-manager remove'. To omit the feature only here, move this node's services away, disable it in etc/quorate.features, and restart the node";
    private static final String SECTION = "[^#\\s:]+:";

    /** The length of DRBD's status value without resources. */
    private static final int EMPTY_DRBD_REPORT = 2;

    Optional<String> of(Subsystem subsystem) throws TreeException {
        var reasons = switch (subsystem) {
            case HA ->
                Stream.of(
                        resources(),
                        when(
                                !files.matching("ha/claims/*/*").isEmpty(),
                                "HA has not released all resources; wait until 'ha-manager status' lists none"),
                        when(
                                value("sbd").startsWith("armed"),
                                "SBD uses the watchdog driver of HA; run 'quorate settings unset org.quorate.sbd device'"));
            case FENCING ->
                Stream.of(
                        count(
                                files.lines("ha/fence.cfg", "[ \\t]*device\\s"),
                                "ha/fence.cfg defines %s; remove %s from that file",
                                "fence device"),
                        resources());
            case GUESTS, STORAGE ->
                Stream.of(
                        count(
                                guests("qemu-server") + guests("lxc"),
                                "this node has %s; migrate or destroy %s",
                                "guest"),
                        count(files.lines(RESOURCES, "(vm|ct):"), HA_MANAGES, "guest"),
                        when(files.hasState("run/guest-volumes"), "a guest is still active on this node; stop it"),
                        when(
                                files.hasState("state/migrations"),
                                "a migration is unfinished on this node; see 'quorate doctor'"));
            case REPLICATION ->
                Stream.of(
                        count(
                                files.lines("replication.cfg", SECTION),
                                "the cluster has %s; remove %s with 'pvesr delete'",
                                "replication job"),
                        when(
                                files.hasState("state/replication/unsettled"),
                                "this node has incomplete replicas; see 'quorate doctor', and remove them with 'pvesm free'"));
            case DRBD ->
                Stream.of(when(
                        value("drbd/1").length() > EMPTY_DRBD_REPORT,
                        "this node has DRBD resources; stop them with 'drbdadm down', and remove their configuration"));
            case FIREWALL ->
                Stream.of(
                        when(
                                files.hasState("state/firewall"),
                                "this node has loaded firewall rules; run 'quorate settings set org.quorate.firewall enforce false'"));
        };
        return reasons.flatMap(Optional::stream).findFirst();
    }

    private Optional<String> resources() throws TreeException {
        return count(files.lines(RESOURCES, SECTION), HA_MANAGES, "resource");
    }

    private long guests(String directory) {
        return files.matching("nodes/" + self.name() + "/" + directory + "/*").stream()
                .filter(file -> file.name().matches("[0-9]+\\.conf"))
                .count();
    }

    private String value(String key) {
        return status.value(self.nodeId(), key)
                .map(bytes -> new String(bytes, ISO_8859_1))
                .orElse("");
    }

    private static Optional<String> count(long number, String reason, String noun) {
        return when(
                number > 0,
                number == 1
                        ? reason.formatted("1 " + noun, "it")
                        : reason.formatted(number + " " + noun + "s", "them"));
    }

    private static Optional<String> when(boolean applies, String reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }
}
