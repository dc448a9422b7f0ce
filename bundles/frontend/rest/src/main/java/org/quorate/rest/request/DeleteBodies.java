package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** Moves the parameters in the body of a DELETE request to its query, because clients send them in either place. */
@PreMatching
public final class DeleteBodies implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        if (!request.getMethod().equals("DELETE")) {
            return;
        }
        // The caller is not authenticated yet.
        var parameters = RequestBody.parameters(
                request.getMediaType(), request.getEntityStream(), RequestLimits.MAX_ANONYMOUS_BODY_BYTES);
        if (!parameters.isEmpty()) {
            request.setRequestUri(withQuery(request.getUriInfo().getRequestUri(), parameters));
        }
    }

    static URI withQuery(URI uri, Map<String, List<String>> parameters) {
        return URI.create(
                uri + (uri.getRawQuery() == null ? "?" : "&") + new String(RequestBody.form(parameters), UTF_8));
    }
}
