package org.quorate.fence.service;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.fence.FenceAdministration;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FenceEdit;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FencePlan;
import org.quorate.fence.FenceRefusedException;
import org.quorate.ha.HighAvailability;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.plugin.Plugins;
import org.quorate.quorum.Quorum;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Provides staged changes, dry runs and the override of the limit. Separate from {@link FenceService}, on which HA depends. */
@Component
public final class AdministrationService implements FenceAdministration {
    private final FenceService fencing;
    private final KnownNames names;
    private final String self;
    private final Quorum quorum;
    private final Staging staging;
    private final Demands demands;

    /** Creates the service. */
    @Activate
    public AdministrationService(
            @Reference FenceService fencing,
            @Reference ClusterTree tree,
            @Reference KnownNodes nodes,
            @Reference NodeIdentity self,
            @Reference Quorum quorum,
            @Reference Demands demands) {
        this.demands = demands;
        this.fencing = fencing;
        this.names = new KnownNames(nodes);
        this.self = self.name();
        this.quorum = quorum;
        this.staging = new Staging(
                tree,
                fencing.devices(),
                names,
                self.name(),
                this::servicesOn,
                () -> demands.find(Plugins.class).map(Plugins::list).orElse(List.of()));
    }

    private List<String> servicesOn(String node) {
        var service = demands.find(HighAvailability.class).orElse(null);
        return service == null ? List.of() : service.servicesOn(node);
    }

    @Override
    public List<String> configuration() throws FenceRefusedException, InterruptedException {
        return staging.configuration();
    }

    @Override
    public Draft draft() throws FenceRefusedException {
        return staging.draft();
    }

    @Override
    public DraftDevices devices() throws FenceRefusedException, InterruptedException {
        return staging.devices();
    }

    @Override
    public FenceChange edit(FenceEdit edit, Optional<String> revision)
            throws FenceRefusedException, InterruptedException {
        staging.edit(edit, revision);
        return pending(false);
    }

    @Override
    public FenceChange stage(String content, Optional<String> revision)
            throws FenceRefusedException, InterruptedException {
        staging.stage(content, revision);
        return pending(false);
    }

    @Override
    public FenceChange pending(boolean test) throws FenceRefusedException, InterruptedException {
        return staging.pending(test ? Review.Tests.REQUIRED : Review.Tests.NONE);
    }

    @Override
    public FenceChange commit(Optional<String> revision, boolean force, String user)
            throws FenceRefusedException, InterruptedException {
        var change = staging.commit(revision, force);
        fencing.notice(user, "committed " + Staging.PATH + (force ? " with --force" : ""));
        return change;
    }

    @Override
    public void discard(Optional<String> revision) throws FenceRefusedException, InterruptedException {
        staging.discard(revision);
    }

    @Override
    public FencePlan dryRun(String node) throws FenceRefusedException, InterruptedException {
        names.id(node);
        var refusals = List.of(
                quorum.status().quorate() ? "" : "this partition is not quorate and cannot fence",
                fencing.limit().refusal(node));
        return new DryRun(fencing.devices(), node)
                .run(self, demands.find(HighAvailability.class).map(HighAvailability::status), refusals);
    }

    @Override
    public FenceLimit limit() {
        return fencing.limit().status();
    }

    @Override
    public FenceLimit resume(String user) throws FenceRefusedException, InterruptedException {
        try {
            fencing.limit().clear();
        } catch (TreeException e) {
            throw new FenceRefusedException(
                    String.valueOf(e.whileChanging(RateLimit.PATH).getMessage()));
        }
        fencing.notice(user, "cleared the count of recent fence actions");
        return limit();
    }
}
