package org.quorate.rest.server;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.rest.response.ReasonPhrase;

/** Puts the {@link ReasonPhrase} of an error into the status line. The Servlet API cannot set it, so this uses Jetty's. */
@Component(
        service = Filter.class,
        property = {
            "osgi.http.whiteboard.filter.pattern=/*",
            "osgi.http.whiteboard.filter.asyncSupported:Boolean=true",
            "osgi.http.whiteboard.context.select=(osgi.http.whiteboard.context.name=*)"
        })
public final class StatusLines implements Filter {
    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var jetty = ServletContextRequest.getServletContextRequest(request);
        jetty.addHttpStreamWrapper(stream -> new WithReason(stream, jetty));
        chain.doFilter(request, response);
    }

    private static final class WithReason extends HttpStream.Wrapper {
        private final Request attributes;

        WithReason(HttpStream stream, Request attributes) {
            super(stream);
            this.attributes = attributes;
        }

        /** Only the first call for a response has its head. */
        @Override
        public void send(
                MetaData.Request request,
                MetaData.@Nullable Response head,
                boolean last,
                ByteBuffer content,
                Callback callback) {
            var sent = head;
            if (head != null && attributes.getAttribute(ReasonPhrase.ATTRIBUTE) instanceof String reason) {
                sent = new MetaData.Response(
                        head.getStatus(),
                        reason,
                        head.getHttpVersion(),
                        head.getHttpFields(),
                        head.getContentLength(),
                        head.getTrailersSupplier());
            }
            super.send(request, sent, last, content, callback);
        }
    }
}
