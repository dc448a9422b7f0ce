package org.quorate.rest.response;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.lang.annotation.Annotation;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Wraps the result of a resource method, including a null result, in {@code data}. */
public final class Envelope implements ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        response.getHeaders().putSingle(HttpHeaders.CACHE_CONTROL, "no-store");
        if (response.getStatus() == Response.Status.SERVICE_UNAVAILABLE.getStatusCode()
                && !response.getHeaders().containsKey(HttpHeaders.RETRY_AFTER)) {
            response.getHeaders().putSingle(HttpHeaders.RETRY_AFTER, ErrorReply.LATER_SECONDS);
        }
        if (response.getEntity() instanceof StreamingOutput
                || response.getStatusInfo().getFamily() == Response.Status.Family.INFORMATIONAL) {
            return; // a stream or WebSocket has its own format
        }
        if (!response.hasEntity()) {
            UnknownRoutes.explain(request, response.getStatus()).ifPresent(unknown -> {
                response.setStatus(unknown.status());
                response.setEntity(
                        new ResponseBody(null, unknown.message(), Map.of()),
                        new Annotation[0],
                        MediaType.APPLICATION_JSON_TYPE);
            });
        }
        if (!isComplete(response.getEntity())) {
            if (response.getStatus() == Response.Status.NO_CONTENT.getStatusCode()) {
                response.setStatus(Response.Status.OK.getStatusCode());
            }
            boolean good = response.getStatusInfo().getFamily() == Response.Status.Family.SUCCESSFUL;
            var message = good ? "" : response.getStatusInfo().getReasonPhrase();
            response.setEntity(
                    new ResponseBody(good ? response.getEntity() : null, message, Map.of()),
                    new Annotation[0],
                    MediaType.APPLICATION_JSON_TYPE);
        }
        if (response.getStatus() >= Response.Status.BAD_REQUEST.getStatusCode()) {
            ReasonPhrase.of(response.getEntity())
                    .ifPresent(reason -> request.setProperty(ReasonPhrase.ATTRIBUTE, reason));
        }
        response.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_TYPE.withCharset("UTF-8"));
    }

    private static boolean isComplete(@Nullable Object entity) {
        return entity instanceof ResponseBody || entity instanceof UnwrappedBody || entity instanceof ForwardedBody;
    }
}
