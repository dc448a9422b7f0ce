package org.quorate.storage.replication;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.storage.ReplicationStatus;
import org.quorate.storage.Replications;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Manages replication jobs, with the arguments of Proxmox VE's {@code pvesr}. */
@Component(service = ReplicationCommands.class)
@GogoCommand(
        scope = "pvesr",
        function = {"status", "list", "log", "update", "delete", "enable", "disable"})
public final class ReplicationCommands {
    private static final String KEYS = "[--schedule EVENT] [--rate MB/S] [--comment TEXT] [--disable]";
    private static final String STATUS = "[--guest VMID]";
    static final String CREATE = "ID TARGET " + KEYS;
    private static final String UPDATE = "ID " + KEYS + " [--delete KEYS] [--digest DIGEST]";
    private static final String DELETE = "ID [--keep] [--force]";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd_HH:mm:ss", Locale.ROOT);

    /** The state of a job, with the names of the REST API. Times are seconds since the epoch. */
    public record Entry(
            String id,
            long guest,
            String target,
            long last_sync,
            long last_try,
            long next_sync,
            int fail_count,
            double duration,
            long bytes,
            String state) {}

    @FunctionalInterface
    private interface Edit {
        byte[] apply(ReplicationConfig config) throws CommandFailedException, FormatException;
    }

    private final Replications replications;
    private final ClusterTree tree;
    private final NodeDirectory nodes;
    private final Inventory inventory;

    /** Creates the commands. */
    @Activate
    public ReplicationCommands(
            @Reference Replications replications,
            @Reference ClusterTree tree,
            @Reference NodeDirectory nodes,
            @Reference Inventory inventory) {
        this.replications = replications;
        this.tree = tree;
        this.nodes = nodes;
        this.inventory = inventory;
    }

    /** Prints ages and durations in seconds. */
    @Descriptor("Shows the replication jobs of this node's guests, with the age of the last copy")
    public ProgramResult status(@Descriptor(STATUS) String[] arguments) throws CommandFailedException {
        var line = CommandLine.parse("status", STATUS, arguments, 0);
        var guest = line.options().get("guest");
        if (guest != null && !guest.matches("[1-9][0-9]{2,8}")) {
            throw line.invalid("found VMID '" + guest + "', must be a number from 100 to 999999999");
        }
        var table = new Table(
                "JobID", "Enabled", "Target", "LastSync", "Age", "NextSync", "Duration", "FailCount", "State");
        var entries = new ArrayList<Entry>();
        var now = Instant.now();
        for (var job : statuses(line)) {
            if (guest != null && job.guest() != Long.parseLong(guest)) {
                continue;
            }
            var state = job.running()
                    ? "SYNCING"
                    : job.error().orElse(job.lastSync().isPresent() ? "OK" : "no copy yet");
            double duration = job.duration().toMillis() / 1e3;
            table.row(
                    job.id(),
                    job.enabled() ? "Yes" : "No",
                    "local/" + Table.printable(job.target()),
                    job.lastSync().map(ReplicationCommands::text).orElse("-"),
                    job.lastSync()
                            .map(time -> Duration.between(time, now).toSeconds() + "s")
                            .orElse("-"),
                    job.nextSync()
                            .map(time -> time.isAfter(Instant.now()) ? text(time) : "pending")
                            .orElse("-"),
                    String.format(Locale.ROOT, "%.2f", duration),
                    Integer.toString(job.failures()),
                    Table.printable(state));
            entries.add(new Entry(
                    job.id(),
                    job.guest(),
                    job.target(),
                    seconds(job.lastSync()),
                    seconds(job.lastTry()),
                    seconds(job.nextSync()),
                    job.failures(),
                    duration,
                    job.bytes(),
                    state));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), entries);
    }

    private List<ReplicationStatus> statuses(CommandLine line) throws CommandFailedException {
        try {
            return replications.status();
        } catch (StorageException e) {
            throw line.failed(Failures.text(e));
        }
    }

    private static String text(Instant time) {
        return TIME.format(time.atZone(ZoneId.systemDefault()));
    }

    private static long seconds(Optional<Instant> time) {
        return time.orElse(Instant.EPOCH).getEpochSecond();
    }

    /** Lists the jobs of all nodes. */
    @Descriptor("Lists the replication jobs of the cluster")
    public ProgramResult list(String[] arguments) throws CommandFailedException {
        var line = CommandLine.parse("list", "", arguments, 0);
        var table = new Table("JobID", "Target", "Schedule", "Rate", "Enabled");
        var entries = new ArrayList<Map<String, Object>>();
        try {
            var content = tree.has(ReplicationConfig.FILE) ? tree.content(ReplicationConfig.FILE) : new byte[0];
            for (var job : ReplicationConfig.parse(content).jobs()) {
                table.row(
                        job.id(),
                        "local/" + Table.printable(job.target()),
                        Table.printable(job.schedule()),
                        Table.printable(job.section().properties().getOrDefault("rate", "-")),
                        job.removal().isPresent() ? "removing" : job.isEnabled() ? "yes" : "no");
                entries.add(new TreeMap<>(job.values()));
                entries.getLast().put("id", job.id());
            }
        } catch (TreeException e) {
            throw line.failed(Failures.text(e));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), entries);
    }

    /** Works on the guest's node. */
    @Descriptor("Prints the log of a job's current or last run")
    public ProgramResult log(@Descriptor("ID") String[] arguments) throws CommandFailedException {
        var line = CommandLine.parse("log", "ID", arguments, 1);
        if (statuses(line).stream().noneMatch(job -> job.id().equals(line.id()))) {
            throw line.failed("this node has no replication job " + line.id() + "; ask the node that has its guest");
        }
        var lines = replications.log(line.id());
        var text = lines.stream().map(entry -> Table.printable(entry) + "\n").collect(Collectors.joining());
        return ProgramResult.of(ProgramResult.OK, text, lines);
    }

    /** The first run begins at once. */
    ProgramResult createLocalJob(String[] arguments) throws CommandFailedException, InterruptedException {
        var line = CommandLine.parse("create-local-job", CREATE, arguments, 2);
        var keys = line.keys();
        var target = line.operands().getLast();
        long id = Long.parseLong(line.id().substring(0, line.id().indexOf('-')));
        Guest guest = inventory.guest(id).orElseThrow(() -> line.failed("guest " + id + " does not exist"));
        if (!guest.type().equals(GuestType.QEMU.id())) {
            throw line.failed("guest " + id + " is a container, and containers are not replicated; use shared storage");
        }
        if (nodes.find(target).isEmpty()) {
            throw line.failed("node '" + target + "' does not exist; see 'pvecm nodes'");
        }
        if (target.equals(guest.node())) {
            throw line.failed("guest " + id + " is on " + target + "; choose another node");
        }
        keys.putAll(Map.of("source", guest.node(), "target", target));
        return edit(line, config -> {
            var other = config.find(line.id()).or(() -> config.find(id, target));
            if (other.isPresent()) {
                throw line.failed("job " + other.get().id() + " already copies guest " + id + " to "
                        + other.get().target());
            }
            return config.with(line.id(), keys);
        });
    }

    /** The target cannot be changed. */
    @Descriptor("Changes a replication job")
    @Audited
    public ProgramResult update(@Descriptor(UPDATE) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = CommandLine.parse("update", UPDATE, arguments, 1);
        var keys = line.keys();
        if (keys.isEmpty()) {
            throw line.invalid("no change is given");
        }
        return change(line, keys);
    }

    /** The guest's node removes the job after it has cleaned up. */
    @Descriptor("Removes a job and its replicas; --keep leaves the replicas, and --force does not wait for any node")
    @Audited
    public ProgramResult delete(@Descriptor(DELETE) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = CommandLine.parse("delete", DELETE, arguments, 1);
        return edit(
                line,
                config -> inventory.guest(require(line, config).guest()).isEmpty() || line.flag("force")
                        ? config.without(line.id())
                        : config.with(line.id(), Map.of("remove_job", line.flag("keep") ? "local" : "full")));
    }

    /** A run that was missed begins at once. */
    @Descriptor("Enables a replication job")
    @Audited
    public ProgramResult enable(@Descriptor("ID") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return change(CommandLine.parse("enable", "ID", arguments, 1), Map.of("disable", ""));
    }

    /** Cancels a run in progress. */
    @Descriptor("Disables a replication job")
    @Audited
    public ProgramResult disable(@Descriptor("ID") String[] arguments)
            throws CommandFailedException, InterruptedException {
        return change(CommandLine.parse("disable", "ID", arguments, 1), Map.of("disable", "1"));
    }

    /** Works on the guest's node. */
    ProgramResult scheduleNow(String[] arguments) throws CommandFailedException {
        var line = CommandLine.parse("schedule-now", "ID", arguments, 1);
        try {
            replications.scheduleNow(line.id());
        } catch (StorageException e) {
            throw line.failed(Failures.text(e));
        }
        return ProgramResult.of(ProgramResult.OK, "", line.id());
    }

    private ProgramResult change(CommandLine line, Map<String, String> keys)
            throws CommandFailedException, InterruptedException {
        return edit(line, config -> {
            if (!line.options().getOrDefault("digest", config.digest()).equals(config.digest())) {
                throw line.failed(ReplicationConfig.FILE + " has been changed since it was read; read it again");
            }
            return config.with(require(line, config).id(), keys);
        });
    }

    private static ReplicationConfig.Job require(CommandLine line, ReplicationConfig config)
            throws CommandFailedException {
        return config.find(line.id())
                .orElseThrow(() -> line.failed("replication job " + line.id() + " does not exist; see 'pvesr list'"));
    }

    private ProgramResult edit(CommandLine line, Edit edit) throws CommandFailedException, InterruptedException {
        try {
            tree.update(ReplicationConfig.FILE, content -> {
                try {
                    return edit.apply(ReplicationConfig.parse(content));
                } catch (FormatException e) {
                    throw line.failed(Failures.text(e));
                }
            });
        } catch (TreeException e) {
            throw line.failed(Failures.text(e));
        }
        return ProgramResult.of(ProgramResult.OK, "", line.id());
    }
}
