package org.quorate.rest.request;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsExtension;

/** Notes where a request comes from, as only what the whiteboard knows is given the request of the server. */
@Component(service = ContainerRequestFilter.class)
@JakartarsExtension
@PreMatching
public final class Origin implements ContainerRequestFilter {
    private static final String PROPERTY = Origin.class.getName();

    /** Stands for the one at hand. */
    @Context
    private @Nullable HttpServletRequest client;

    @Override
    public void filter(ContainerRequestContext request) {
        if (client != null) {
            request.setProperty(PROPERTY, client.getRemoteAddr());
        }
    }

    /** The address of the client. */
    static String of(ContainerRequestContext request) {
        return request.getProperty(PROPERTY) instanceof String address ? address : "nowhere";
    }
}
