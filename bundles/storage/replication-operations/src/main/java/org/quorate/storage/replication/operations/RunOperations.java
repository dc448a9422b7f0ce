package org.quorate.storage.replication.operations;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.ReplicationStatus;
import org.quorate.storage.Replications;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;

/** Shows and starts the runs of the jobs of this node's guests. */
@Component
public final class RunOperations implements OperationProvider {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd_HH:mm:ss", Locale.ROOT);

    private final Demands demands;
    private final String self;
    private final Inventory inventory;
    private final ConfigFiles files;

    /** A job and its state. Times are seconds since the epoch, or 0. {@code pid} is the node's process while the job runs. */
    public record Status(
            @Inline JobOperations.Job job,
            String source,
            String target,
            String vmtype,
            boolean enabled,
            @JsonName("last_sync") long lastSync,
            @JsonName("last_try") long lastTry,
            @JsonName("next_sync") long nextSync,
            @JsonName("fail_count") int failCount,
            double duration,
            long bytes,
            String state,
            Optional<Long> pid,
            Optional<String> error)
            implements Reply {}

    /** A line of a job's log, numbered from 1. */
    public record JobLogLine(
            @JsonName("n") int number, @JsonName("t") String text) implements Reply {}

    /** Creates the operations. */
    @Activate
    public RunOperations(
            @Reference Demands demands,
            @Reference NodeIdentity self,
            @Reference Inventory inventory,
            @Reference ClusterTree tree) {
        this.demands = demands;
        this.self = self.name();
        this.inventory = inventory;
        files = new ConfigFiles(tree);
    }

    @Operation("Show the replication jobs of this node's guests, with the age of the last copy.")
    @Route("GET /nodes/{node}/replication")
    @Command(value = "replication|pvesr status", view = "table")
    @Allowed(Allowed.USERS)
    public List<Status> list(Caller caller, @Field("show only the jobs of this guest") Optional<Vmid> guest)
            throws StorageException {
        return statuses()
                .filter(status ->
                        guest.isEmpty() || status.job.guest() == guest.get().value())
                .filter(status -> caller.may("VM.Audit", "/vms/" + status.job.guest()))
                .toList();
    }

    @Operation("Show the state of one replication job, on the guest's node.")
    @Route("GET /nodes/{node}/replication/{id}/status")
    @Command("replication state {id}")
    @Allowed(value = "VM.Audit", path = JobId.GUEST)
    public Status status(@Field("job ID, such as 100-0") JobId id) throws StorageException {
        id.in(files.view().replication());
        return statuses()
                .filter(status -> status.job.id().equals(id.text()))
                .findFirst()
                .orElseThrow(() -> new OperationException(
                        OperationException.Kind.MISSING,
                        "on " + self + ", guest " + id.guest() + " does not exist; ask the node that has it"));
    }

    @Operation("Print the log of a job's current or last run, on the guest's node.")
    @Route("GET /nodes/{node}/replication/{id}/log")
    @Command(value = "replication|pvesr log {id}", view = "lines")
    @Allowed(value = "VM.Audit", path = JobId.GUEST)
    public List<JobLogLine> log(
            @Field("job ID, such as 100-0") JobId id,
            @Field("lines to skip") @Default("0") int start,
            @Field("maximum number of lines; 0 means all") @Default("0") int limit)
            throws StorageException {
        var lines = service().log(status(id).job.id());
        return IntStream.range(start, lines.size())
                .mapToObj(index -> new JobLogLine(index + 1, lines.get(index)))
                .limit(limit == 0 ? lines.size() : limit)
                .toList();
    }

    @Operation("Run a replication job as soon as possible, on the guest's node.")
    @Route(value = "POST /nodes/{node}/replication/{id}/schedule_now", view = "text")
    @Command("replication run {id}")
    @Command(value = "pvesr schedule-now {id}", view = "id")
    @Allowed(value = "VM.Replicate", path = JobId.GUEST)
    public void scheduleNow(@Field("job ID, such as 100-0") JobId id) throws StorageException {
        service().scheduleNow(status(id).job.id());
    }

    private Replications service() {
        return demands.find(Replications.class).orElseThrow(() -> OperationException.unavailable("replication"));
    }

    /** Leaves the feature idle while there are no jobs. */
    private Stream<Status> statuses() throws StorageException {
        var config = files.view().replication();
        return config.jobs().isEmpty()
                ? Stream.empty()
                : service().status().stream().flatMap(state -> describe(config, state).stream());
    }

    private Optional<Status> describe(ReplicationConfig config, ReplicationStatus state) {
        return config.find(state.id())
                .flatMap(job -> inventory
                        .guest(job.guest())
                        .map(guest -> new Status(
                                JobOperations.Job.of(config, job),
                                self,
                                state.target(),
                                guest.type(),
                                state.enabled(),
                                seconds(state.lastSync()),
                                seconds(state.lastTry()),
                                seconds(state.nextSync()),
                                state.failures(),
                                state.duration().toMillis() / 1e3,
                                state.bytes(),
                                state.running()
                                        ? "SYNCING"
                                        : state.error().orElse(state.lastSync().isPresent() ? "OK" : "no copy yet"),
                                Optional.of(ProcessHandle.current().pid()).filter(_ -> state.running()),
                                state.error())));
    }

    private static long seconds(Optional<Instant> time) {
        return time.orElse(Instant.EPOCH).getEpochSecond();
    }

    static String text(JobId id) {
        return id.text();
    }

    static ProgramResult id(JobId id) {
        return JobOperations.id(id);
    }

    static ProgramResult lines(List<JobLogLine> result) {
        var lines = result.stream().map(JobLogLine::text).toList();
        return ProgramResult.of(
                ProgramResult.OK,
                lines.stream().map(line -> Table.printable(line) + "\n").collect(Collectors.joining()),
                lines);
    }

    static ProgramResult table(List<Status> result) {
        var table = new Table(
                "JobID", "Enabled", "Target", "LastSync", "Age", "NextSync", "Duration", "FailCount", "State");
        long now = Instant.now().getEpochSecond();
        for (var status : result) {
            table.row(
                    status.job.id(),
                    status.enabled ? "Yes" : "No",
                    "local/" + Table.printable(status.target),
                    time(status.lastSync),
                    status.lastSync == 0 ? "-" : (now - status.lastSync) + "s",
                    status.nextSync > 0 && status.nextSync <= now ? "pending" : time(status.nextSync),
                    String.format(Locale.ROOT, "%.2f", status.duration),
                    Integer.toString(status.failCount),
                    Table.printable(status.state));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), result);
    }

    private static String time(long seconds) {
        return seconds == 0 ? "-" : TIME.format(Instant.ofEpochSecond(seconds).atZone(ZoneId.systemDefault()));
    }
}
