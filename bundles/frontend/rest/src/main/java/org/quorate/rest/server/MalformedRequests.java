package org.quorate.rest.server;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.quorate.rest.response.ErrorReply;

/**
 * Replies with status 400 to a request whose query or chunks cannot be decoded. Jersey reads both before it calls any
 * extension, so no exception mapper sees that failure, and the HTTP service would report status 500.
 */
@Component(
        service = Filter.class,
        property = {
            "osgi.http.whiteboard.filter.pattern=/*",
            "osgi.http.whiteboard.filter.asyncSupported:Boolean=true",
            "osgi.http.whiteboard.context.select=(osgi.http.whiteboard.context.name=*)"
        })
public final class MalformedRequests implements Filter {
    private static final String MESSAGE = "the query or the body cannot be decoded; check its encoding";

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        try {
            chain.doFilter(request, response);
        } catch (IOException | ServletException | RuntimeException e) {
            boolean isApi = ((HttpServletRequest) request).getRequestURI().startsWith("/" + HttpsSettings.PATH);
            if (!isApi || response.isCommitted() || !isOfDecoding(e)) {
                throw e;
            }
            response.reset();
            ErrorReply.send(
                    (HttpServletRequest) request,
                    (HttpServletResponse) response,
                    HttpServletResponse.SC_BAD_REQUEST,
                    MESSAGE);
        }
    }

    private static boolean isOfDecoding(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof IOException || cause instanceof IllegalArgumentException);
    }
}
