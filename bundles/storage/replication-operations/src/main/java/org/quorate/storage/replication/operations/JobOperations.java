package org.quorate.storage.replication.operations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.mode.PassiveMode;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.SchemaParameters;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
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

/** Reads and changes the job definitions in {@code replication.cfg}. */
@Component
public final class JobOperations implements OperationProvider {
    private final NodeDirectory nodes;
    private final Inventory inventory;
    private final ConfigFiles files;

    /** A job with the keys of its section. */
    public record Job(
            String id,
            String type,
            long guest,
            long jobnum,
            String digest,

            @Inline({"target", "source", "schedule", "rate", "disable", "comment", "remove_job"})
            Map<String, Object> keys)
            implements Reply {
        static Job of(ReplicationConfig config, ReplicationConfig.Job job) {
            return new Job(job.id(), ReplicationConfig.TYPE, job.guest(), job.number(), config.digest(), job.values());
        }
    }

    /** The keys of a job that a caller sets. */
    public record JobKeys(
            @Keys({
                "schedule EVENT: when to copy, as a calendar event (default: */15)",
                "rate MB/S: rate limit, in megabytes per second",
                "comment TEXT: description",
                "disable: do not run the job"
            })
            OpenParameters given) {
        /** Returns a modifiable copy. In a command, {@code --disable 0} removes the key. */
        Map<String, String> values(OperationContext context) {
            var values = new TreeMap<>(given.values());
            if (context.isCommand()) {
                values.computeIfPresent(
                        "disable", (_, text) -> Values.bool(text).orElse(true) ? text : "");
            }
            return values;
        }
    }

    /** Creates the operations. */
    @Activate
    public JobOperations(@Reference NodeDirectory nodes, @Reference Inventory inventory, @Reference ClusterTree tree) {
        this.nodes = nodes;
        this.inventory = inventory;
        files = new ConfigFiles(tree);
    }

    @Operation("List the replication jobs of the cluster.")
    @Route("GET /cluster/replication")
    @Command(value = "replication|pvesr list", view = "table")
    @Allowed(Allowed.USERS)
    public List<Job> list(Caller caller) {
        var config = files.view().replication();
        return config.jobs().stream()
                .filter(job -> caller.may("VM.Audit", "/vms/" + job.guest()))
                .map(job -> Job.of(config, job))
                .toList();
    }

    @Operation("Show the definition of a replication job.")
    @Route("GET /cluster/replication/{id}")
    @Command("replication show {id}")
    @Command("pvesr read {id}")
    @Allowed(value = "VM.Audit", path = JobId.GUEST)
    public Job read(@Field("job ID, such as 100-0") JobId id) {
        var config = files.view().replication();
        return Job.of(config, id.in(config));
    }

    @Operation("Create a job that copies the local disks of a VM to another node.\nThe first run begins at once.")
    @Route("POST /cluster/replication")
    @Command(value = "replication add {id} {target}", fixed = "type")
    @Command(value = "pvesr create-local-job {id} {target}", fixed = "type", view = "id")
    @Allowed(value = "VM.Replicate", path = JobId.GUEST)
    public void create(
            @Field("job ID, such as 100-0") JobId id,
            @Field("node name of the target") String target,
            @Field(value = "job type", pattern = "local", rule = "local") Optional<String> type,
            JobKeys keys,
            OperationContext context)
            throws InterruptedException {
        var given = keys.values(context);
        given.put("target", target);
        var values = new TreeMap<>(SchemaParameters.forCreate(ReplicationConfig.KEYS, given));
        var guest = inventory.guest(id.guest()).orElseThrow(() -> OperationException.notFound("guest " + id.guest()));
        // With --passive, the daemons of Proxmox VE run the job, and they can replicate containers.
        if (!guest.type().equals(GuestType.QEMU.id()) && !PassiveMode.isOn()) {
            throw OperationException.invalid(
                    "id",
                    "guest " + id.guest() + " is a container, and containers are not replicated; use shared storage");
        }
        if (nodes.find(target).isEmpty()) {
            throw OperationException.invalid("target", "node '" + target + "' does not exist; see 'pvecm nodes'");
        }
        if (target.equals(guest.node())) {
            throw OperationException.invalid(
                    "target", "guest " + id.guest() + " is on " + target + "; choose another node");
        }
        if (!values.computeIfAbsent("source", _ -> guest.node()).equals(guest.node())) {
            throw OperationException.invalid("source", "must be " + guest.node() + ", the node of guest " + id.guest());
        }
        files.updateSections(ReplicationConfig.FILE, SectionSyntax.STANDARD, DigestParameter.ANY, file -> {
            if (file.find(ReplicationConfig.TYPE + ":" + id.text()).isPresent()) {
                throw OperationException.invalid("id", "replication job '" + id.text() + "' already exists");
            }
            new ReplicationConfig(file).find(id.guest(), target).ifPresent(other -> {
                throw OperationException.invalid(
                        "target", "job " + other.id() + " already copies guest " + id.guest() + " to " + target);
            });
            return file.with(ReplicationConfig.TYPE + ":" + id.text(), values);
        });
    }

    @Operation("Change a replication job.\nIts target cannot be changed.")
    @Route("PUT /cluster/replication/{id}")
    @Command("replication set {id}")
    @Command(value = "pvesr update {id}", view = "id")
    @Allowed(value = "VM.Replicate", path = JobId.GUEST)
    public void update(
            @Field("job ID, such as 100-0") JobId id, UpdateParameters update, JobKeys keys, OperationContext context)
            throws InterruptedException {
        if (context.isCommand()
                && keys.given.values().isEmpty()
                && update.deleted().isEmpty()) {
            throw new OperationException(
                    OperationException.Kind.INVALID, "no change is given; --help lists the options");
        }
        update.digest().refuseEmpty(context);
        change(id, update, keys.values(context));
    }

    @Operation("Enable a replication job.")
    @Command(value = "replication|pvesr enable {id}", view = "id")
    public void enable(@Field("job ID, such as 100-0") JobId id) throws InterruptedException {
        change(id, new UpdateParameters(DigestParameter.ANY, "disable"), Map.of());
    }

    @Operation("Disable a replication job, and cancel its current run.")
    @Command(value = "replication|pvesr disable {id}", view = "id")
    public void disable(@Field("job ID, such as 100-0") JobId id) throws InterruptedException {
        change(id, new UpdateParameters(DigestParameter.ANY, null), Map.of("disable", "1"));
    }

    private void change(JobId id, UpdateParameters update, Map<String, String> keys) throws InterruptedException {
        files.update(ReplicationConfig.FILE, update.digest(), content -> {
            var config = ReplicationConfig.parse(content);
            return config.with(
                    id.text(),
                    SchemaParameters.forUpdate(
                            ReplicationConfig.KEYS, id.in(config).section(), keys, update));
        });
    }

    @Operation("Remove a replication job.\nThe guest's node deletes the replicas, and then the job.")
    @Route("DELETE /cluster/replication/{id}")
    @Command("replication remove {id}")
    @Command(value = "pvesr delete {id}", view = "id")
    @Allowed(value = "VM.Replicate", path = JobId.GUEST)
    public void delete(
            @Field("job ID, such as 100-0") JobId id,
            @Field("remove the job at once, and leave its replicas") boolean force,
            @Field("leave the replicas on the target") boolean keep,
            DigestParameter digest)
            throws InterruptedException {
        boolean atOnce = force || inventory.guest(id.guest()).isEmpty();
        files.updateSections(ReplicationConfig.FILE, SectionSyntax.STANDARD, digest, file -> {
            var section =
                    ConfigFiles.require(file, "replication job", id.text()).id();
            return atOnce ? file.without(section) : file.with(section, Map.of("remove_job", keep ? "local" : "full"));
        });
    }

    static ProgramResult id(JobId id) {
        return ProgramResult.of(ProgramResult.OK, "", id.text());
    }

    static ProgramResult table(List<Job> result) {
        var table = new Table("JobID", "Target", "Schedule", "Rate", "Enabled");
        for (var job : result) {
            BinaryOperator<String> key = (name, fallback) ->
                    Table.printable(job.keys.getOrDefault(name, fallback).toString());
            table.row(
                    job.id,
                    "local/" + key.apply("target", ""),
                    key.apply("schedule", "*/15"),
                    key.apply("rate", "-"),
                    job.keys.containsKey("remove_job")
                            ? "removing"
                            : key.apply("disable", "0").equals("0") ? "yes" : "no");
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), result);
    }
}
