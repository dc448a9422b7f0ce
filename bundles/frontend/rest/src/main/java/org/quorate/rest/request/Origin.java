package org.quorate.rest.request;

import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;

/** Finds the address of a request's client. */
final class Origin {
    private Origin() {}

    static String of(ContainerRequestContext request) {
        return request.getProperty(ServletGuard.REQUEST) instanceof ServletRequest client
                ? client.getRemoteAddr()
                : "nowhere";
    }
}
