package org.quorate.guest.operations;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.inventory.NodeDirectory;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.CalendarEvent;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Reads and changes the backup jobs in {@code jobs.cfg}. */
@Component
public final class BackupJobOperations implements OperationProvider {
    private static final String KEYS = """
            schedule EVENT: when to back up, as a calendar event such as 02:00 or sat 21:30
            enabled: with 0, run the job only on request (default: 1)
            repeat-missed: run as soon as possible after a missed time
            vmid VMID,...: back up these guests
            all: back up all guests
            exclude VMID,...: back up all guests except these
            pool POOL: back up the guests of this pool
            node NODE: back up only the guests that are on this node
            storage STORAGE: storage with the content type backup (default: local)
            dumpdir DIRECTORY: write to this directory instead
            mode MODE: snapshot, suspend or stop (default: snapshot)
            compress METHOD: 1, gzip, lzo and zstd all select Deflate (default: 0)
            comment TEXT: description
            exclude-path PATH,...: setting of Proxmox VE for containers""";

    private final ConfigFiles files;
    private final BackupJobEdit edit;

    /** A job with the keys of its section. {@code next-run} is in seconds since the epoch. */
    public record Job(
            String id,
            String type,
            String digest,
            @JsonName("next-run") Optional<Long> nextRun,

            @Inline({
                "schedule",
                "enabled",
                "repeat-missed",
                "vmid",
                "all",
                "exclude",
                "pool",
                "node",
                "storage",
                "dumpdir",
                "mode",
                "compress",
                "bwlimit",
                "prune-backups",
                "remove",
                "protected",
                "notes-template",
                "comment"
            })
            Map<String, Object> keys)
            implements Reply {
        static Job of(JobsConfig config, JobsConfig.Job job) {
            return new Job(job.id(), JobsConfig.TYPE, config.digest(), next(job), config.values(job));
        }

        private static Optional<Long> next(JobsConfig.Job job) {
            try {
                return CalendarEvent.parse(job.schedule())
                        .next(Instant.now(), ZoneId.systemDefault())
                        .filter(_ -> job.isEnabled())
                        .map(Instant::getEpochSecond);
            } catch (FormatException _) {
                return Optional.empty();
            }
        }
    }

    /** The keys of a job that a caller sets. */
    public record JobKeys(
            @Keys({KEYS, GuestOptions.RETENTION, GuestOptions.BANDWIDTH})
            OpenParameters given) {}

    /** Creates the operations. */
    @Activate
    public BackupJobOperations(@Reference NodeDirectory nodes, @Reference ClusterTree tree) {
        files = new ConfigFiles(tree);
        edit = new BackupJobEdit(files, nodes);
    }

    @Operation("List the backup jobs of the cluster.")
    @Route("GET /cluster/backup")
    @Command(value = "backup-job list", view = "table")
    @Allowed("Sys.Audit")
    public List<Job> list() {
        var config = files.view().jobs();
        return config.jobs().stream().map(job -> Job.of(config, job)).toList();
    }

    @Operation("Show the definition of a backup job.")
    @Route("GET /cluster/backup/{id}")
    @Command("backup-job show {id}")
    @Allowed("Sys.Audit")
    public Job read(@Field("job ID") BackupJobId id) {
        var config = files.view().jobs();
        return Job.of(config, id.in(config));
    }

    @Operation("Create a job that backs up guests on a schedule.\nEach node backs up its own guests.")
    @Route("POST /cluster/backup")
    @Command("backup-job add {id}")
    @Allowed("Sys.Modify")
    public void create(
            Caller caller,
            @Field(
                            value = "job ID (default: a random one)",
                            pattern = "[A-Za-z][A-Za-z0-9_-]+",
                            rule = "a letter, followed by letters, digits, '-' or '_'",
                            longest = BackupJobId.MAX_CHARS)
                    Optional<String> id,
            JobKeys keys)
            throws InterruptedException {
        var name = id.orElseGet(() -> "backup-" + UUID.randomUUID().toString().substring(0, 13));
        var changes = new TreeMap<>(edit.changes(keys.given.values()));
        changes.putIfAbsent("enabled", "1");
        files.update(JobsConfig.FILE, DigestParameter.ANY, content -> {
            var config = JobsConfig.parse(content);
            if (config.find(name).isPresent()) {
                throw OperationException.invalid("id", "backup job '" + name + "' already exists");
            }
            return edit.apply(caller, config, name, changes).bytes();
        });
    }

    @Operation("Change a backup job.\nA new vmid, pool or all replaces the previous selection.")
    @Route("PUT /cluster/backup/{id}")
    @Command("backup-job set {id}")
    @Allowed("Sys.Modify")
    public void update(@Field("job ID") BackupJobId id, UpdateParameters update, JobKeys keys, OperationContext context)
            throws InterruptedException {
        if (context.isCommand()
                && keys.given.values().isEmpty()
                && update.deleted().isEmpty()) {
            throw new OperationException(
                    OperationException.Kind.INVALID, "no change is given; --help lists the options");
        }
        update.digest().refuseEmpty(context);
        var given = edit.changes(keys.given.values());
        files.update(JobsConfig.FILE, update.digest(), content -> {
            var config = JobsConfig.parse(content);
            var job = id.in(config);
            var changes = update.changes(
                    given,
                    key -> JobsConfig.KEYS.type(key).isPresent()
                            || job.section().properties().containsKey(key));
            return edit.apply(context.caller(), config, job.id(), changes).bytes();
        });
    }

    @Operation("Remove a backup job.\nIts archives stay. A run ends after its current guest.")
    @Route("DELETE /cluster/backup/{id}")
    @Command("backup-job remove {id}")
    @Allowed("Sys.Modify")
    public void delete(@Field("job ID") BackupJobId id, DigestParameter digest) throws InterruptedException {
        files.update(JobsConfig.FILE, digest, content -> {
            var config = JobsConfig.parse(content);
            return config.without(id.in(config).id()).bytes();
        });
    }

    static ProgramResult table(List<Job> result) {
        var table = new Table("JobID", "Enabled", "Schedule", "NextRun", "Node", "Guests", "Target");
        for (var job : result) {
            BinaryOperator<String> key = (name, fallback) ->
                    job.keys.containsKey(name) ? Table.printable(String.valueOf(job.keys.get(name))) : fallback;
            var guests = job.keys.containsKey("pool")
                    ? "pool " + key.apply("pool", "")
                    : job.keys.containsKey("exclude")
                            ? "all except " + key.apply("exclude", "")
                            : key.apply("all", "0").equals("1") ? "all" : key.apply("vmid", "-");
            table.row(
                    Table.printable(job.id),
                    key.apply("enabled", "1").equals("1") ? "yes" : "no",
                    key.apply("schedule", "-"),
                    BackupRunOperations.time(job.nextRun),
                    key.apply("node", "all"),
                    guests,
                    key.apply("dumpdir", key.apply("storage", "local")));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), result);
    }
}
