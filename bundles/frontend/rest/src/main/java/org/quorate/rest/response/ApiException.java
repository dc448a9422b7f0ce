package org.quorate.rest.response;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.input.Excerpt;

/** Fails a request with an HTTP status, a message and the errors of individual parameters. */
public final class ApiException extends WebApplicationException {
    private static final long serialVersionUID = 1L;

    // A reply may quote the request, but does not grow with it.
    private static final int MAX_MESSAGE_CHARS = 4000;
    private static final int MAX_ERRORS = 40;
    private static final int MAX_NAME_CHARS = 64;
    private static final int MAX_ERROR_CHARS = 1000;

    /** Creates a failure without parameter errors. */
    public ApiException(int status, String message) {
        this(status, message, Map.of());
    }

    /** Creates a failure with an error for each invalid parameter. */
    public ApiException(int status, String message, Map<String, String> errors) {
        super(message, Response.status(status).entity(body(message, errors)).build());
    }

    /** Shortens the message and the errors to their limits. */
    private static ResponseBody body(String message, Map<String, String> errors) {
        var shown = new LinkedHashMap<String, String>();
        errors.entrySet().stream()
                .limit(MAX_ERRORS)
                .forEach(error -> shown.put(
                        Excerpt.of(error.getKey(), MAX_NAME_CHARS), Excerpt.of(error.getValue(), MAX_ERROR_CHARS)));
        int omitted = errors.size() - shown.size();
        var rest = omitted == 0 ? "" : " " + omitted + " more errors are not shown.";
        return new ResponseBody(null, Excerpt.of(message, MAX_MESSAGE_CHARS) + rest, shown);
    }
}
