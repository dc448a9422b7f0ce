package org.quorate.rest.request;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.service.servlet.whiteboard.Preprocessor;
import org.quorate.rest.response.ErrorReply;

/**
 * Passes each request of the HTTP server to the {@link ServletGuard}, and refuses it while there is none. It outlives this bundle, so its
 * class loader has only what the HTTP server imports; see {@link GuardRequirement}.
 */
public final class Checkpoint implements Preprocessor, Consumer<Optional<Filter>> {
    private volatile Optional<Filter> guard = Optional.empty();

    @Override
    public void accept(Optional<Filter> current) {
        guard = current;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var current = guard;
        if (current.isPresent()) {
            current.get().doFilter(request, response, chain);
        } else {
            refuse((HttpServletResponse) response);
        }
    }

    private static void refuse(HttpServletResponse response) throws IOException {
        response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setHeader("Retry-After", ErrorReply.RETRY_SECONDS);
        response.setHeader("Cache-Control", "no-store");
        response.setContentType(ErrorReply.TYPE);
        response.getWriter().write(UnguardedRefusal.BODY);
    }
}
