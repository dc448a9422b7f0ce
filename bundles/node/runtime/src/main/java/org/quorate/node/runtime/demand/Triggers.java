package org.quorate.node.runtime.demand;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.node.demand.Subsystem;

/**
 * What shows that a subsystem may have work. One match is enough, and a needless match costs only resources.
 *
 * @param shared paths in the cluster file system, in which a segment may be {@code *}
 * @param state files or non-empty directories in the home directory
 * @param machine paths on the machine that can appear without an event
 * @param settings filters for the settings of the subsystem's components
 */
record Triggers(List<String> shared, List<String> state, List<String> machine, List<String> settings) {
    private static final String VMS = "nodes/*/qemu-server/*";
    private static final String CONTAINERS = "nodes/*/lxc/*";

    static Triggers of(Subsystem subsystem) {
        return switch (subsystem) {
            case HA ->
                new Triggers(
                        List.of(
                                "ha/resources.cfg",
                                "ha/rules.cfg",
                                "ha/groups.cfg",
                                "ha/manager_status",
                                "ha/owner",
                                "ha/claims"),
                        List.of("state/ocf"),
                        List.of(),
                        List.of(differs("watchdog", "")));
            case FENCING -> new Triggers(List.of("ha/fence.cfg", "ha/resources.cfg"), List.of(), List.of(), List.of());
            case GUESTS ->
                new Triggers(
                        List.of(VMS, CONTAINERS),
                        List.of("run/guest-volumes", "state/migrations"),
                        List.of(),
                        List.of());
            case STORAGE ->
                new Triggers(
                        List.of("storage.cfg", VMS, CONTAINERS),
                        List.of(),
                        List.of("/var/lib/vz"),
                        List.of(differs("local.root", "/"), differs("local.path", "")));
            case REPLICATION ->
                new Triggers(List.of("replication.cfg"), List.of("state/replication"), List.of(), List.of());
            case DRBD -> new Triggers(List.of(), List.of(), List.of("/proc/drbd"), List.of(differs("root", "/")));
            case FIREWALL ->
                new Triggers(
                        List.of("firewall/cluster.fw"),
                        List.of("state/firewall"),
                        List.of(),
                        List.of(differs("enforce", "false")));
        };
    }

    private static String differs(String key, String standard) {
        return "(&(" + key + "=*)(!(" + key + "=" + standard + ")))";
    }

    boolean matchMachine() {
        for (var path : machine) {
            if (Files.exists(Path.of(path))) {
                return true;
            }
        }
        return false;
    }

    boolean match(NodeFiles files) {
        return shared.stream().anyMatch(pattern -> !files.matching(pattern).isEmpty())
                || state.stream().anyMatch(files::hasState)
                || matchMachine();
    }
}
