package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.Set;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.spi.operation.ReadOnly;

/**
 * Reports the caller, method, path and response status of each request to the audit log. Parameters are omitted: they may contain secrets.
 *
 * @param each whether reads are logged one by one, instead of being summarized
 * @param readOnly whether the route is {@link ReadOnly}
 */
record Audit(AuditLog audit, boolean each, boolean readOnly) implements ContainerResponseFilter {
    private static final String ELSEWHERE = Audit.class.getName();

    static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

    /** The name of the REST API in the cluster log. */
    static final String PROGRAM = "rest";

    /** Skips a forwarded request; the node that handles it writes the record. */
    static void leaveToOther(ContainerRequestContext request) {
        request.setProperty(ELSEWHERE, true);
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(ELSEWHERE) != null
                || !(request.getSecurityContext().getUserPrincipal() instanceof Caller caller)) {
            return;
        }
        record(caller, request.getMethod(), request.getUriInfo().getPath(), response.getStatus());
    }

    void record(Caller caller, String method, String path, int status) {
        var what = method + " " + path;
        if (each || !(readOnly || READS.contains(method))) {
            audit.completed(PROGRAM, caller.getName(), what, Integer.toString(status));
        } else {
            audit.read(PROGRAM, caller.getName(), what + ": " + status);
        }
    }
}
