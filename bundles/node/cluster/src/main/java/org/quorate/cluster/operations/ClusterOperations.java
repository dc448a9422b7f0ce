package org.quorate.cluster.operations;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.demand.Demands;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.status.LogRecord;
import org.quorate.status.NodeRelease;
import org.quorate.tree.ClusterTree;

/** The members, log and versions of the cluster. */
@Component
public final class ClusterOperations implements OperationProvider {

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public ClusterOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(Subpaths paths) {
        return paths.entries();
    }

    @Operation("List the cluster and all its nodes, including those that are offline.")
    @Route("GET /cluster/status")
    @Command(value = "cluster node list", view = "onlyNodes")
    @Allowed("Sys.Audit")
    public List<StatusReply> status() {
        var members = services.ofFeature(NodeDirectory.class, "inventory").nodes();
        var status = new ArrayList<StatusReply>();
        services.cluster()
                .ifPresent(cluster -> status.add(new StatusReply.ClusterItem(
                        "cluster",
                        "cluster",
                        cluster.clusterName(),
                        cluster.configVersion(),
                        members.size(),
                        services.quorum().status().quorate())));
        var problems =
                services.find(ClusterTree.class).map(ClusterTree::problems).orElse(List.of());
        members.forEach(node -> status.add(StatusReply.NodeItem.of(node, problems)));
        return status;
    }

    static List<StatusReply> onlyNodes(List<StatusReply> result) {
        return result.stream().filter(StatusReply.NodeItem.class::isInstance).toList();
    }

    @Operation("Show the newest entries of the cluster log.\nWithout Sys.Syslog, callers see only their own.")
    @Route(value = "GET /cluster/log", fixed = "user", view = "logEntries")
    @Command("cluster|status log")
    @Allowed(Allowed.USERS)
    public List<LogRecord> log(
            Caller caller,
            @Field(value = "maximum number of entries", least = 1, most = 100_000)
                    @Alias({"n", "number"})
                    @Default("50")
                    int max,
            @Field("show only this user's entries") @Alias("u") Optional<String> user) {
        var visible =
                caller.may("Sys.Syslog", "/") ? user.filter(name -> !name.isEmpty()) : Optional.of(caller.getName());
        return services.core(ClusterLog.class, "cluster log").newest(max, visible);
    }

    static List<LogEntry> logEntries(List<LogRecord> result) {
        return result.stream().map(LogEntry::of).toList();
    }

    @Operation("Show the version of Quorate that each node is running.")
    @Route(value = "GET /cluster/versions", view = "nodeVersions")
    @Command("cluster|status versions")
    @Allowed("Sys.Audit")
    public List<NodeRelease> versions() {
        return NodeRelease.of(services.core(ClusterStatus.class, "node status"));
    }

    static List<NodeVersion> nodeVersions(List<NodeRelease> result) {
        return result.stream()
                .map(node -> new NodeVersion(
                        node.name(), Integer.toUnsignedLong(node.nodeId()), node.online(), node.version()))
                .toList();
    }

    /** One node. An online node without a version runs Quorate 0.1.0 or pmxcfs. */
    public record NodeVersion(String node, long nodeid, boolean online, Optional<String> version) implements Reply {}

    /** An entry of the cluster log; {@code pri} is its syslog priority. */
    public record LogEntry(
            long uid, String id, long time, int pri, String tag, long pid, String node, String user, String msg)
            implements Reply {
        static LogEntry of(LogRecord entry) {
            long uid = Integer.toUnsignedLong(entry.uid());
            return new LogEntry(
                    uid,
                    uid + ":" + entry.node(),
                    Integer.toUnsignedLong(entry.timeSeconds()),
                    entry.priority(),
                    entry.tag(),
                    Integer.toUnsignedLong(entry.pid()),
                    entry.node(),
                    entry.user(),
                    entry.message());
        }
    }
}
