package org.quorate.quorum.disk.vote;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.quorate.quorum.disk.lease.Decision.Reason;
import org.quorate.quorum.disk.lease.Fitness;
import org.quorate.quorum.disk.lease.Role;
import org.quorate.quorum.disk.lease.SlotView;
import org.quorate.quorum.qdisk.QuorumDisk;
import org.quorate.spi.quorum.Heuristics;

/** Converts the result of a round to the terms of the API. */
record DiskReport(DiskStatus status) {
    QuorumDisk.Status toApi() {
        return new QuorumDisk.Status(
                status.device(),
                status.votes(),
                status.nameList(status.holder().orElse(Set.of())),
                keyword(status.decision().reason()),
                status.reason(),
                status.remedy(),
                status.refusal(),
                status.slots().stream().map(this::slot).toList());
    }

    private QuorumDisk.Slot slot(SlotView slot) {
        boolean current = slot.live() && status.decision().reason() != Reason.NO_ACCESS;
        return new QuorumDisk.Slot(
                slot.slot(),
                slot.node(),
                status.settings().nodeName(slot.node()),
                state(slot),
                slot.shared(),
                slot.silentMillis(),
                current ? Optional.of(heuristics(slot.fitness())) : Optional.empty(),
                current ? status.nameList(slot.members()) : List.of(),
                Optional.ofNullable(status.memberProblems().get(slot.node())).filter(_ -> !status.isOwn(slot)));
    }

    private String state(SlotView slot) {
        if (status.decision().reason() == Reason.NO_ACCESS) {
            return "unknown";
        }
        if (!slot.written()) {
            return "unused";
        }
        if (!slot.live() && slot.role() != Role.STOPPED) {
            return "silent";
        }
        return slot.role() == Role.OBSERVER ? "alive" : keyword(slot.role());
    }

    private String heuristics(Fitness fitness) {
        boolean off = status.heuristics().equals(Optional.of(Heuristics.Result.UNDEFINED));
        return off && fitness == Fitness.PASS ? "off" : keyword(fitness);
    }

    private static String keyword(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
