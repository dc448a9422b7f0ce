package org.quorate.provisioning.operation;

import org.quorate.provisioning.CreateRequest;
import org.quorate.provisioning.JoinOptions;
import org.quorate.provisioning.JoinRequest;
import org.quorate.provisioning.LeaveRequest;
import org.quorate.provisioning.Outcome;
import org.quorate.provisioning.Progress;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.Request;

/** Executes provisioning requests for one node. Must run outside that node's OSGi framework, which a request restarts. */
public record Provisioner(LocalNode node, LinkProbe probe, Prompts prompts) {
    /**
     * Validates and executes a request. If the node is running, blocks until it has restarted in its new role.
     *
     * @throws ProvisioningException with the problems and the next step
     */
    public Outcome execute(Request request, Progress progress) throws ProvisioningException {
        return execute(request, JoinOptions.NONE, progress);
    }

    /** Executes a request, with the options if it is a join. */
    public Outcome execute(Request request, JoinOptions options, Progress progress) throws ProvisioningException {
        return switch (request) {
            case CreateRequest create -> CreateOperation.run(node, create, progress);
            case JoinRequest join -> new JoinOperation(this, join, options, progress).run();
            case LeaveRequest leave -> new LeaveOperation(node, leave, progress).run();
        };
    }

    /** Joins a host on which Proxmox VE manages the membership, with its guests. */
    public Outcome joinBelowProxmox(JoinRequest request, JoinOptions options, Progress progress)
            throws ProvisioningException {
        return new ProxmoxJoin(this, request, options, progress).run();
    }
}
