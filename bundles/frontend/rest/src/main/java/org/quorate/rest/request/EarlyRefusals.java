package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;

/** Audits requests for operations that end before the dispatcher: a malformed body, a plugin's refusal, or an absent feature. */
record EarlyRefusals(Audit audit) implements ContainerResponseFilter {
    private static final String PENDING = EarlyRefusals.class.getName();

    /** Marks a request whose caller is authenticated. */
    static void begin(ContainerRequestContext request) {
        request.setProperty(PENDING, true);
    }

    /** Leaves the record to the dispatcher, or to another node. */
    static void end(ContainerRequestContext request) {
        request.removeProperty(PENDING);
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(PENDING) != null) {
            audit.filter(request, response);
        }
    }
}
