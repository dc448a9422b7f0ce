package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.charset.StandardCharsets;
import org.quorate.rest.response.ErrorReply;

/** The filter of {@link GuardRequirement}. Its class loader has only the JDK and the Jakarta REST API. */
public final class UnguardedRefusal implements ContainerRequestFilter {
    /** The name of the property that marks a guarded request, and this service. */
    static final String GUARDED = "quorate.rest.guarded";

    static final String MESSAGE =
            "requests cannot be authenticated now; if this lasts, run 'quorate bundle diag' on the node";

    static final String BODY = "{\"data\":null,\"message\":\"" + MESSAGE + "\"}";

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getProperty(GUARDED) == null) {
            refuse(request, BODY);
        }
    }

    /** Replies with status 503, in a way that needs no other extension. */
    static void refuse(ContainerRequestContext request, String json) {
        StreamingOutput body = out -> out.write(json.getBytes(StandardCharsets.UTF_8));
        request.abortWith(Response.status(Response.Status.SERVICE_UNAVAILABLE)
                .header("Retry-After", ErrorReply.RETRY_SECONDS)
                .type(ErrorReply.TYPE)
                .entity(body)
                .build());
    }
}
