package org.quorate.quorum.disk.vote.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.node.demand.Demands;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.disk.vote.DiskSetup;
import org.quorate.quorum.qdisk.QuorumDisk;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Required;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Adds and removes the quorum disk, and shows it as this node last read it. */
@Component
public final class QdiskOperations implements OperationProvider {
    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public QdiskOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    /** An empty object if the node uses no quorum disk. */
    public record DiskStatus(@Inline Optional<Disk> disk) implements Reply {}

    /** The disk and its vote. */
    public record Disk(
            String device,
            boolean voting,
            List<String> holder,
            String state,
            String reason,
            Optional<String> remedy,
            Optional<String> refused,
            List<DiskSlot> slots)
            implements Reply {}

    /** The heartbeat of one node. */
    public record DiskSlot(
            int slot,
            long nodeid,
            String node,
            String state,
            boolean verified,
            @JsonName("silent_ms") long silentMillis,
            Optional<String> heuristics,
            List<String> partition,
            Optional<String> problem)
            implements Reply {}

    @Operation("Show the slots of the quorum disk, the holder of its vote, and the reason.")
    @Route("GET /cluster/config/qdisk")
    @Command("quorum disk")
    @Allowed("Sys.Audit")
    public DiskStatus quorumDisk() {
        return new DiskStatus(current().map(QdiskOperations::disk));
    }

    @Operation("Show the slots of the quorum disk, the holder of its vote, and the reason.")
    @Command("pvecm qdisk status")
    @Command("pvecm qdisk")
    @ReadOnly
    public ProgramResult status() {
        var status = current()
                .orElseThrow(() -> OperationException.conflict(
                        "this node uses no quorum disk; add one with 'pvecm qdisk setup DEVICE'"));
        return ProgramResult.of(0, StatusOutput.text(status), disk(status));
    }

    @Operation("Add a quorum disk, which gives one vote to the surviving partition.")
    @Command(value = "pvecm qdisk setup {device}", view = "report")
    public String add(
            @Field(
                            value = "path of the shared disk",
                            pattern = "/\\P{Cntrl}+",
                            rule = "an absolute path, such as /dev/disk/by-id/NAME",
                            longest = 4096)
                    String device,
            @Field(
                            value = "find the disk by this label instead of its path",
                            pattern = QuorumDiskOptions.LABEL,
                            rule = "1 to 64 letters, digits, dots, hyphens or underscores")
                    Optional<String> label,
            @Field("overwrite a device that holds data") boolean force)
            throws CommandFailedException, QuorumRefusedException, InterruptedException {
        return setup().add(Path.of(device), label, force);
    }

    @Operation("Remove the quorum disk.")
    @Command(value = "pvecm qdisk remove", view = "report")
    public String remove() throws CommandFailedException, QuorumRefusedException, InterruptedException {
        return setup().remove();
    }

    static ProgramResult report(String result) {
        return ProgramResult.of(0, result, Map.of("message", result.strip()));
    }

    private Optional<QuorumDisk.Status> current() {
        return demands.find(QuorumDisk.class).flatMap(QuorumDisk::disk);
    }

    private DiskSetup setup() throws CommandFailedException {
        return Required.service(demands.find(DiskSetup.class).orElse(null), "quorum disk");
    }

    private static Disk disk(QuorumDisk.Status status) {
        return new Disk(
                status.device(),
                status.voting(),
                status.holder(),
                status.state(),
                status.reason(),
                status.remedy(),
                status.refused(),
                status.slots().stream().map(QdiskOperations::slot).toList());
    }

    private static DiskSlot slot(QuorumDisk.Slot slot) {
        return new DiskSlot(
                slot.number(),
                Integer.toUnsignedLong(slot.nodeId()),
                slot.node(),
                slot.state(),
                slot.verified(),
                slot.silentMillis(),
                slot.heuristics(),
                slot.partition(),
                slot.problem());
    }
}
