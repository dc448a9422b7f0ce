package org.quorate.rest.server;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.servlet.whiteboard.Preprocessor;
import org.quorate.rest.response.ErrorReply;
import org.quorate.tree.ClusterTree;

/**
 * Replies with status 503 to API requests until the routes are ready, and while the node stops. Status 404 would tell clients such as Terraform that an object
 * was deleted.
 */
@Component(service = Preprocessor.class, immediate = true)
public final class StartupGate implements Preprocessor {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable EndpointActivator routes;

    /** Many routes disappear with the cluster file system, as while {@code pve-cluster} is stopped. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable ClusterTree tree;

    private final Bundle framework;

    /** Creates the gate of this node. */
    @Activate
    public StartupGate(BundleContext context) {
        framework = context.getBundle(0);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var current = routes;
        boolean stopping = framework.getState() == Bundle.STOPPING;
        if (!((HttpServletRequest) request).getRequestURI().startsWith("/api2/")
                || (!stopping && tree != null && current != null && current.isReady())) {
            chain.doFilter(request, response);
            return;
        }
        ErrorReply.send(
                (HttpServletRequest) request,
                (HttpServletResponse) response,
                HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                "the API is " + (stopping ? "stopping" : "starting") + "; send the request again");
    }
}
