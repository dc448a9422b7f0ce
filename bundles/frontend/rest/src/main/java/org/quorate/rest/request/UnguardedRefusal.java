package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.charset.StandardCharsets;

/** The filter of {@link GuardRequirement}. Its class loader has only the JDK and the Jakarta REST API. */
public final class UnguardedRefusal implements ContainerRequestFilter {
    /** The name of the property that marks a guarded request, and this service. */
    static final String GUARDED = "quorate.rest.guarded";

    static final String MESSAGE =
            "requests cannot be authenticated now; if this lasts, run bundle:diag in the node's shell";

    /** Plain text tells {@code pvesh} that the request can be repeated. */
    private static final StreamingOutput REFUSAL = out -> out.write((MESSAGE + "\n").getBytes(StandardCharsets.UTF_8));

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getProperty(GUARDED) == null) {
            request.abortWith(Response.status(Response.Status.SERVICE_UNAVAILABLE)
                    .type(MediaType.TEXT_PLAIN_TYPE)
                    .entity(REFUSAL)
                    .build());
        }
    }
}
