package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.UriBuilder;
import java.util.Optional;
import java.util.regex.Pattern;

/** Replaces {@code /nodes/localhost} with the name of this node, before routes, privileges and the audit log see the path. */
@PreMatching
public final class LocalhostAlias implements ContainerRequestFilter {
    private static final String ALIAS = "localhost";
    private static final Pattern PATH = Pattern.compile("^(/*nodes/+)" + ALIAS + "(?=/|$)");

    private final NodeProxy proxy;

    /** Creates the filter. */
    public LocalhostAlias(NodeProxy proxy) {
        this.proxy = proxy;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        var uri = request.getUriInfo();
        resolved(uri.getPath(false))
                .ifPresent(path -> request.setRequestUri(UriBuilder.fromUri(uri.getRequestUri())
                        .replacePath(uri.getBaseUri().getRawPath() + path)
                        .build()));
    }

    /** Returns the path with the node's name; empty if the path does not use the alias. */
    Optional<String> resolved(String path) {
        var match = PATH.matcher(path);
        return match.find()
                ? Optional.of("nodes/" + proxy.resolveAlias(ALIAS) + path.substring(match.end()))
                : Optional.empty();
    }
}
