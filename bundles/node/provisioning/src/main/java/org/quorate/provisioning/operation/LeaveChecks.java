package org.quorate.provisioning.operation;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.quorate.clusterfs.snapshot.ReplicaSnapshot;
import org.quorate.clusterfs.tree.GuestConfig;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterDeparture.Standing;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.Problem;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.ClusterFiles;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.view.ClusterView;

/**
 * What is known about a node that is to leave its cluster. Collecting it changes nothing.
 *
 * @param node its name in the cluster
 * @param clusterObstacles reasons to refuse that no option overrides
 * @param tree its copy of the cluster file system
 */
record LeaveChecks(String node, Standing standing, List<String> clusterObstacles, Tree tree) {
    private static final String CONFIGURATION = "corosync.conf";
    private static final Set<String> INACTIVE = Set.of("stopped", "recovery", "ignored");

    /** Returns whether the home has the files of a cluster. */
    static boolean isInCluster(Path home, Tree tree) {
        return Files.exists(ClusterFiles.file(home)) || tree.find(CONFIGURATION) != null;
    }

    /** Asks the running node. */
    static LeaveChecks ofRunning(LocalNode local, Tree tree, Optional<String> givenName) throws ProvisioningException {
        var reply = local.execute("pvecm:leavecheck");
        if (reply.exitCode() != 0) {
            throw LeaveOperation.refusal(reply.errors().lines().toList());
        }
        var name = values(reply, "name").getFirst();
        if (!givenName.orElse(name).equals(name)) {
            throw LeaveOperation.refusal(
                    List.of("--name: found " + givenName.get() + ", but the running node is " + name));
        }
        return new LeaveChecks(
                name, Standing.valueOf(values(reply, "standing").getFirst()), values(reply, "obstacle"), tree);
    }

    private static List<String> values(LocalNode.Reply reply, String key) {
        return reply.output()
                .lines()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .toList();
    }

    /** Reads the files of a stopped node. */
    static LeaveChecks ofStopped(Path home, Tree tree, Optional<String> givenName) throws ProvisioningException {
        try {
            var file = ClusterFiles.file(home);
            var own = Files.exists(file) ? ClusterConfig.load(file) : shared(tree);
            var name = ClusterMembers.resolve(own, givenName, NameResolver.system(), LocalAddresses.system(), _ -> true)
                    .local()
                    .name();
            var nodes = latest(own, tree).nodes();
            var standing = !nodes.isEmpty()
                            && nodes.stream().noneMatch(node -> node.name().equals(name))
                    ? Standing.REMOVED
                    : nodes.size() == 1 ? Standing.SOLE : Standing.ISOLATED;
            return new LeaveChecks(name, standing, List.of(), tree);
        } catch (ConfigurationException e) {
            if (givenName.isPresent() && tree.find("nodes/" + givenName.get()) != null) {
                return new LeaveChecks(givenName.get(), Standing.ISOLATED, List.of(), tree);
            }
            var lines =
                    new ArrayList<>(e.problems().stream().map(Problem::toString).toList());
            lines.add("the name of this node is not known; give it with --name NODE");
            throw LeaveOperation.refusal(lines);
        }
    }

    private static ClusterConfig latest(ClusterConfig own, Tree tree) {
        try {
            var shared = shared(tree);
            return shared.isNewerThan(own) ? shared : own;
        } catch (ConfigurationException e) {
            return own; // a node ignores a missing or invalid shared file, too
        }
    }

    private static ClusterConfig shared(Tree tree) throws ConfigurationException {
        return ClusterConfig.parse(text(tree, CONFIGURATION), "corosync.conf of the cluster file system");
    }

    private static String text(Tree tree, String path) {
        var entry = tree.find(path);
        return entry == null || entry.isDirectory() ? "" : new String(entry.content(), StandardCharsets.UTF_8);
    }

    /** Returns all reasons to refuse. */
    List<String> obstacles(boolean force, boolean keepGuests) {
        var obstacles = new ArrayList<>(clusterObstacles);
        if (standing == Standing.ISOLATED && !force) {
            obstacles.add(
                    "this node is stopped, or is not in a quorate partition with other nodes, so it cannot remove itself;"
                            + " reconnect it, or use --force and then run 'pvecm delnode " + node
                            + "' on a remaining node, unless that was done already");
        }
        if (!guests().isEmpty() && !keepGuests) {
            obstacles.add("this node owns guests (" + String.join(", ", guests())
                    + "); migrate them to other nodes, or take them along with --keep-guests");
        }
        return obstacles;
    }

    /** Returns what the operator has to check. */
    List<String> warnings() {
        var warnings = new ArrayList<String>();
        if (standing != Standing.MEMBER && !services().isEmpty()) {
            warnings.add("HA services were last assigned to this node (" + String.join(", ", services())
                    + "); make sure that they are stopped here, because the node will no longer manage them");
        }
        if (standing != Standing.SOLE && !sharedStorage().isEmpty()) {
            warnings.add(
                    "storage.cfg has shared storage (" + String.join(", ", sharedStorage())
                            + "); two clusters must not use the same storage, so remove it from this node before starting guests");
        }
        return warnings;
    }

    List<String> guests() {
        return StreamSupport.stream(tree.inodes().spliterator(), false)
                .map(entry -> GuestConfig.of(entry.path()))
                .filter(guest -> guest != null && guest.node().equals(node))
                .map(guest ->
                        Integer.toUnsignedString(Objects.requireNonNull(guest).id()))
                .toList();
    }

    private List<String> services() {
        try (var reader = Json.createReader(new StringReader(text(tree, "ha/manager_status")))) {
            return reader.readObject().get("service_status") instanceof JsonObject all
                    ? all.entrySet().stream()
                            .filter(entry -> entry.getValue() instanceof JsonObject service
                                    && service.getString("node", "").equals(node)
                                    && !INACTIVE.contains(service.getString("state", "")))
                            .map(Map.Entry::getKey)
                            .toList()
                    : List.of();
        } catch (JsonException e) {
            return List.of(); // HA has never been used
        }
    }

    private List<String> sharedStorage() {
        return ClusterView.of(new ReplicaSnapshot(tree)).storages().storages().stream()
                .filter(StorageDefinition::isShared)
                .map(StorageDefinition::id)
                .toList();
    }
}
