package org.quorate.quorum.disk.vote;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.events.EventLog;
import org.quorate.group.ProcessGroups;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.quorum.DeviceVotes;
import org.quorate.spi.quorum.Heuristics;

/** Runs a {@link DiskWorker} while {@code corosync.conf} has a quorum disk. */
@Component(
        service = {},
        immediate = true)
public final class DiskVote {
    private final DeviceVotes votes;
    private final ProcessGroups groups;
    private final ClusterRing ring;
    private final Heuristics heuristics;
    private final DiskState state;
    private @Nullable DiskWorker worker;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable EventLog events;

    /** Creates the component, which starts no thread without a quorum disk. */
    @Activate
    public DiskVote(
            @Reference DeviceVotes votes,
            @Reference ProcessGroups groups,
            @Reference ClusterRing ring,
            @Reference Heuristics heuristics,
            @Reference DiskState state) {
        this.votes = votes;
        this.groups = groups;
        this.ring = ring;
        this.heuristics = heuristics;
        this.state = state;
        state.onEvent(event -> Optional.ofNullable(events).ifPresent(log -> log.record(event)));
    }

    @Reference(updated = "configure")
    synchronized void configure(ActiveConfiguration configuration) {
        var settings =
                DiskSettings.of(configuration.cluster(), configuration.members().localNodeId());
        if (settings.isEmpty()) {
            close();
        } else if (worker == null) {
            worker = new DiskWorker(
                    settings.get(),
                    DiskFinder.SYSTEM,
                    votes,
                    groups,
                    heuristics,
                    state,
                    ring::isAdmitted,
                    ring::isBarredFromDevice);
            worker.start();
        } else {
            worker.configure(settings.get());
        }
    }

    @Deactivate
    synchronized void close() {
        var running = worker;
        worker = null;
        if (running != null) {
            try {
                running.stop();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
