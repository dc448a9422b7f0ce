package org.quorate.rest.request;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.security.Principal;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;

/** A request that the {@link ServletGuard} has admitted to one servlet. */
final class AdmittedRequest extends HttpServletRequestWrapper {
    /** Ends a request whose path has got another servlet since the guard's decision. */
    static final class ServletChangedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final @Nullable Caller caller;
    private final BooleanSupplier hasSameServlet;
    private boolean confirmed;

    AdmittedRequest(HttpServletRequest request, @Nullable Caller caller, BooleanSupplier hasSameServlet) {
        super(request);
        this.caller = caller;
        this.hasSameServlet = hasSameServlet;
    }

    /** Confirms the decision. Felix HTTP calls this after it has selected the servlet, and before it runs any filter. */
    @Override
    public DispatcherType getDispatcherType() {
        if (!confirmed && !hasSameServlet.getAsBoolean()) {
            throw new ServletChangedException();
        }
        confirmed = true;
        return super.getDispatcherType();
    }

    @Override
    public @Nullable Principal getUserPrincipal() {
        return caller;
    }

    @Override
    public @Nullable String getRemoteUser() {
        return caller == null ? null : caller.getName();
    }
}
