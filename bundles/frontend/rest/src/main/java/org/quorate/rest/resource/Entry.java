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
import org.quorate.node.mode.PassiveMode;
import org.quorate.provisioning.Request;
import org.quorate.provisioning.RequestCodec;
import org.quorate.rest.response.ApiException;
import org.quorate.tasks.Tasks;

/** Creates, joins or leaves a cluster. This runs as a task, because the node restarts. */
@Component(service = Entry.class)
public final class Entry {
    private static final int IN_NO_CLUSTER = 424;

    /** Optional, so that the routes that only read the configuration work without it. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Tasks tasks;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ActiveConfiguration configuration;

    /** Creates the component. */
    @Activate
    public Entry() {}

    /** Returns the configuration of the cluster; empty on a standalone node. */
    Optional<ClusterConfig> cluster() {
        return Optional.ofNullable(configuration).map(ActiveConfiguration::cluster);
    }

    /** Refuses a call that needs a cluster, with the status that Proxmox VE uses. */
    static ApiException inNoCluster() {
        return new ApiException(IN_NO_CLUSTER, "this node is not in a cluster; create or join one");
    }

    /**
     * Starts a worker process for a request that needs a standalone node.
     *
     * @return the name of the task
     */
    String begin(String type, String subject, SecurityContext caller, Request request) throws IOException {
        var present = cluster();
        if (present.isPresent()) {
            throw ApiException.conflict(
                    "this node already belongs to the cluster " + present.get().clusterName());
        }
        return startWorker(type, subject, caller, request);
    }

    /** Starts a worker process that executes the request, and returns the name of the task. */
    String startWorker(String type, String subject, SecurityContext caller, Request request) throws IOException {
        if (PassiveMode.isBelowProxmox()) {
            throw ApiException.conflict(
                    "Proxmox VE manages the membership of this host; use its web interface or its pvecm");
        }
        var runner = tasks;
        if (runner == null) {
            throw ApiException.conflict("cannot start a task; start the bundle org.quorate.tasks on this node");
        }
        return runner.start(
                type,
                subject,
                caller.getUserPrincipal().getName(),
                List.of(RequestCodec.WORKER_COMMAND),
                RequestCodec.encode(request));
    }
}
