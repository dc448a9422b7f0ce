package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.Set;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.status.ClusterLog;

/**
 * Tells the cluster log who has asked for what, and the status of the answer. Parameters are not told: there are secrets among them.
 *
 * @param reads is told of those who change nothing, as programs may do that all day
 * @param each whether also these are told one by one
 */
record Audit(ClusterLog log, AuditLog reads, boolean each) implements ContainerResponseFilter {
    private static final String ELSEWHERE = Audit.class.getName();

    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

    /** As the log names the API. */
    static final String PROGRAM = "rest";

    /** The node that answers tells it itself. */
    static void leaveToOther(ContainerRequestContext request) {
        request.setProperty(ELSEWHERE, true);
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(ELSEWHERE) != null
                || !(request.getSecurityContext().getUserPrincipal() instanceof Caller caller)) {
            return;
        }
        var what = request.getMethod() + " " + request.getUriInfo().getPath() + ": " + response.getStatus();
        if (each || !READS.contains(request.getMethod())) {
            log.log(ClusterLog.INFO, caller.getName(), PROGRAM, what);
        } else {
            reads.read(PROGRAM, caller.getName(), what);
        }
    }
}
