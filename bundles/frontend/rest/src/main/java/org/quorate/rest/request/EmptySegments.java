package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.UriBuilder;

/** Takes {@code //} in a path as {@code /}: clients that others wrote ask for {@code /api2/json//version}. */
@PreMatching
public final class EmptySegments implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext request) {
        var asked = request.getUriInfo().getRequestUri();
        var path = asked.getRawPath();
        if (path.contains("//")) {
            request.setRequestUri(UriBuilder.fromUri(asked)
                    .replacePath(path.replaceAll("/{2,}", "/"))
                    .build());
        }
    }
}
