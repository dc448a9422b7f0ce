package org.quorate.rest.server;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.quorate.rest.response.ReasonPhrase;

/** Puts the {@link ReasonPhrase} of an error into the status line. The Servlet API cannot set it, so this uses Jetty's. */
final class StatusLines implements HttpConfiguration.Customizer {
    @Override
    public Request customize(Request request, HttpFields.Mutable responseHeaders) {
        request.addHttpStreamWrapper(stream -> new WithReason(stream, request));
        return request;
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
