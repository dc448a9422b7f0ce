package org.quorate.quorum.disk.vote.command;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.quorum.qdisk.QuorumDisk;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/config/qdisk}: the quorum disk, as the node that receives the request last read it. */
@Component
public final class QdiskOperations implements OperationProvider {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumDisk service;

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
        return new DiskStatus(
                Optional.ofNullable(service).flatMap(QuorumDisk::disk).map(QdiskOperations::disk));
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
