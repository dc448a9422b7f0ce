package org.quorate.rest.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.quorate.rest.request.ServletGuard;
import org.quorate.rest.response.ErrorReply;
import org.quorate.rest.response.ReasonPhrase;

/**
 * Writes the errors of the HTTP server in the API's form. If a request has failed before any route or servlet received it, a part of the API is
 * starting or stopping, and the reply has status 503.
 */
final class ServerErrors implements Request.Handler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        var message = HttpStatus.getMessage(status);
        if (isOfMissingPart(status) && !ServletGuard.wasDelivered(request::getAttribute)) {
            status = HttpStatus.SERVICE_UNAVAILABLE_503;
            message = ErrorReply.RETRY;
            response.getHeaders().put(HttpHeader.RETRY_AFTER, ErrorReply.RETRY_SECONDS);
        } else if (status == HttpStatus.INTERNAL_SERVER_ERROR_500) {
            message = "internal error; see the log of this node";
        }
        request.setAttribute(ReasonPhrase.ATTRIBUTE, message);
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, ErrorReply.TYPE);
        response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
        response.write(true, ByteBuffer.wrap(ErrorReply.json(message).getBytes(UTF_8)), callback);
        return true;
    }

    private static boolean isOfMissingPart(int status) {
        return switch (status) {
            case HttpStatus.NOT_FOUND_404,
                    HttpStatus.METHOD_NOT_ALLOWED_405,
                    HttpStatus.INTERNAL_SERVER_ERROR_500,
                    HttpStatus.SERVICE_UNAVAILABLE_503 -> true;
            default -> false;
        };
    }
}
