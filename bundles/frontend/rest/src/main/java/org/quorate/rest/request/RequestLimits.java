package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.quorate.input.LimitedInput;
import org.quorate.rest.response.ApiException;

/**
 * Applies the limits that hold for every request, before it is matched or authenticated. The body limit also covers
 * methods for which {@link Guard} leaves the body to the resource.
 */
@PreMatching
public final class RequestLimits implements ContainerRequestFilter {
    /** Request line and headers together; the HTTP server enforces it. */
    public static final int MAX_HEADER_BYTES = 16 * 1024;

    static final int MAX_BODY_BYTES = LimitedInput.MAX_BYTES;

    /** Keeps the memory small that clients without an account can occupy. */
    static final int MAX_ANONYMOUS_BODY_BYTES = 64 * 1024;

    /** Values in the query, and values in the body. */
    static final int MAX_FIELDS = 1000;

    private static final int BAD_REQUEST = 400;
    private static final int TOO_LARGE = 413;
    private static final int UNSUPPORTED_TYPE = 415;
    private static final String UNLIMITED_BODY = RequestLimits.class.getName();

    @Override
    public void filter(ContainerRequestContext request) {
        var query = request.getUriInfo().getRequestUri().getRawQuery();
        if (query != null) {
            checkFields("query", query.chars().filter(c -> c == '&').count() + 1);
        }
        request.setProperty(UNLIMITED_BODY, request.getEntityStream());
        request.setEntityStream(new Body(new LimitedInput(request.getEntityStream())));
    }

    /** Lifts the body limit for an {@link Upload}. */
    static void allowUpload(ContainerRequestContext request) {
        var type = request.getMediaType();
        if (type != null
                && (type.getType().equals("multipart")
                        || type.isCompatible(MediaType.APPLICATION_FORM_URLENCODED_TYPE))) {
            throw new ApiException(
                    UNSUPPORTED_TYPE, "send the file as the body, with Content-Type application/octet-stream");
        }
        request.setEntityStream(unlimitedBody(request));
    }

    static InputStream unlimitedBody(ContainerRequestContext request) {
        return new Body((InputStream) request.getProperty(UNLIMITED_BODY));
    }

    static void checkFields(String where, long count) {
        if (count > MAX_FIELDS) {
            throw new ApiException(BAD_REQUEST, "the " + where + " has more than " + MAX_FIELDS + " fields");
        }
    }

    /** Returns the cookies. Jersey parses them on first use, and does not treat every syntax error as the client's. */
    static Map<String, Cookie> cookies(ContainerRequestContext request) {
        try {
            return request.getCookies();
        } catch (IllegalArgumentException _) {
            throw new ApiException(BAD_REQUEST, "the Cookie header is malformed");
        }
    }

    static ApiException tooLarge(int maxBytes) {
        return new ApiException(TOO_LARGE, "the request has more than " + maxBytes + " bytes");
    }

    /** Reports a body that is too large, truncated or badly chunked as the client's fault, not as status 500. */
    private static final class Body extends InputStream {
        private final InputStream source;

        Body(InputStream source) {
            this.source = source;
        }

        @Override
        public int read() {
            try {
                return source.read();
            } catch (IOException e) {
                throw refusal(e);
            }
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            try {
                return source.read(buffer, offset, length);
            } catch (IOException e) {
                throw refusal(e);
            }
        }

        @Override
        public void close() throws IOException {
            source.close();
        }

        private static ApiException refusal(IOException e) {
            return e instanceof LimitedInput.TooLargeException
                    ? tooLarge(MAX_BODY_BYTES)
                    : new ApiException(BAD_REQUEST, "the body of the request is incomplete; send it again");
        }
    }
}
