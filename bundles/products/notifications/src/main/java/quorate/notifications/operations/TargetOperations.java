package quorate.notifications.operations;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import quorate.notifications.config.NotificationConfig;
import quorate.notifications.core.Notification;
import quorate.notifications.core.Topic;
import quorate.notifications.delivery.Courier;
import quorate.notifications.service.Site;

/** Lists and tests the targets of all types, and lists what matchers can match. */
@Component
public final class TargetOperations implements OperationProvider {
    private final ClusterTree tree;
    private final String node;
    private final ClusterStatus status;
    private final Site site;

    /** A target of any type. */
    public record Target(String name, String type, String origin, boolean disable, Optional<String> comment)
            implements Reply {}

    /** A value that a field can have. */
    public record FieldValue(String field, String value) implements Reply {}

    /** Creates the operations. */
    @Activate
    public TargetOperations(
            @Reference ClusterTree tree,
            @Reference NodeIdentity self,
            @Reference ClusterStatus status,
            @Reference Site site) {
        this.tree = tree;
        this.node = self.name();
        this.status = status;
        this.site = site;
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster/notifications")
    @Route("GET /cluster/notifications/endpoints")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("List the notification targets of all types.")
    @Route("GET /cluster/notifications/targets")
    @Command("notification targets")
    @Allowed(Allowed.USERS)
    public List<Target> targets(Caller caller) throws TreeException {
        Access.requireAny(caller, Access.AUDIT, Access.MODIFY, Access.USE);
        return NotificationConfig.read(tree).entries().values().stream()
                .filter(entry -> !entry.isMatcher())
                .map(entry -> new Target(
                        entry.name(),
                        entry.type(),
                        entry.origin(),
                        entry.isSet("disable"),
                        entry.all("comment").stream().findFirst()))
                .toList();
    }

    @Operation("Send a test message from this node, and wait for the result. Needs no quorum.")
    @Route("POST /cluster/notifications/targets/{name}/test")
    @Command("notification test {name}")
    @Allowed(Allowed.USERS)
    public void test(Caller caller, EntryName id) throws TreeException, InterruptedException {
        Access.requireAny(caller, Access.AUDIT, Access.MODIFY, Access.USE);
        var target = NotificationConfig.read(tree)
                .target(id.name())
                .orElseThrow(() -> OperationException.notFound("target '" + id.name() + "'"));
        var message = Notification.of(
                UUID.randomUUID().toString(),
                System.currentTimeMillis(),
                "test of the target " + id.name(),
                caller.getName() + " sent this test from " + node + ".\n",
                List.of(new Topic("test", Severity.INFO, node, "")));
        var problem = new Courier(tree, node).send(target, message).problem();
        if (!problem.isEmpty()) {
            throw new OperationException(OperationException.Kind.FAILED, "target " + id.name() + ": " + problem);
        }
    }

    @Operation("Show the pending messages and the last error of each target.")
    @Route("GET /cluster/notifications/status")
    @Command("notification status")
    @Allowed(value = Access.AUDIT, path = Access.PATH)
    public List<Site.Queue> queues() throws TreeException, IOException {
        return site.queues();
    }

    @Operation("List the fields that a matcher can use.")
    @Route("GET /cluster/notifications/matcher-fields")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> fields(Caller caller) {
        Access.requireAny(caller, Access.AUDIT, Access.MODIFY);
        return IndexEntry.of("type", "hostname", "job-id");
    }

    @Operation("List the known values of the fields that a matcher can use.")
    @Route("GET /cluster/notifications/matcher-field-values")
    @Command("notification fields")
    @Allowed(Allowed.USERS)
    public List<FieldValue> values(Caller caller) throws TreeException {
        Access.requireAny(caller, Access.AUDIT, Access.MODIFY);
        var values = new ArrayList<FieldValue>();
        Topic.TYPES.forEach(type -> values.add(new FieldValue("type", type)));
        status.nodes().forEach(member -> values.add(new FieldValue("hostname", member.name())));
        ReplicationConfig.parse(tree.contentOrEmpty(ReplicationConfig.FILE)).jobs().stream()
                .filter(job -> caller.may("VM.Audit", "/vms/" + job.guest()))
                .forEach(job -> values.add(new FieldValue("job-id", job.id())));
        JobsConfig.parse(tree.contentOrEmpty(JobsConfig.FILE)).jobs().stream()
                .filter(_ -> caller.may("Sys.Audit", "/"))
                .forEach(job -> values.add(new FieldValue("job-id", job.id())));
        return values;
    }
}
