package org.quorate.rest.resource;

import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.provisioning.Request;
import org.quorate.provisioning.RequestCodec;
import org.quorate.rest.response.Refused;
import org.quorate.tasks.Tasks;

/** The way of this node into a cluster: a task, as the node has to start again for it. */
@Component(service = Entry.class)
public final class Entry {
    private static final int IN_NO_CLUSTER = 424;

    private final Tasks tasks;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ActiveConfiguration configuration;

    /** Begins such tasks. */
    @Activate
    public Entry(@Reference Tasks tasks) {
        this.tasks = tasks;
    }

    /** That of this node; absent in no cluster. */
    Optional<ClusterConfig> cluster() {
        return Optional.ofNullable(configuration).map(ActiveConfiguration::cluster);
    }

    /** For calls that are about a cluster; Proxmox VE has that status for it. */
    static Refused inNoCluster() {
        return new Refused(IN_NO_CLUSTER, "this node is in no cluster; make one, or join one");
    }

    /**
     * Starts a worker process that executes the request.
     *
     * @return the name of the task
     */
    String begin(String type, String subject, SecurityContext caller, Request request) throws IOException {
        var present = cluster();
        if (present.isPresent()) {
            throw Refused.conflict(
                    "this node belongs to the cluster " + present.get().clusterName() + " already");
        }
        return tasks.start(
                type,
                subject,
                caller.getUserPrincipal().getName(),
                List.of(RequestCodec.WORKER_COMMAND),
                RequestCodec.encode(request));
    }
}
