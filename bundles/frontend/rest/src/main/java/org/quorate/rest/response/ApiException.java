package org.quorate.rest.response;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.input.Excerpt;

/** Fails a request with an HTTP status, a message and the errors of individual parameters. */
public final class ApiException extends WebApplicationException {
    private static final long serialVersionUID = 1L;

    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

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

    /** Reports invalid parameters with status 400, as Proxmox VE does. */
    public static ApiException invalid(Map<String, String> errors) {
        return new ApiException(BAD_REQUEST, "Parameter verification failed.", errors);
    }

    /** Reports one invalid parameter. */
    public static ApiException invalid(String parameter, String reason) {
        return invalid(Map.of(parameter, reason));
    }

    /** Refuses a caller that lacks a privilege. */
    public static ApiException forbidden(String needed) {
        return new ApiException(FORBIDDEN, "Permission check failed (" + needed + ")");
    }

    /**
     * Reports a missing object with status 404 and the message {@code OBJECT does not exist}, which clients look for.
     *
     * @param object its kind and name, such as {@code storage 'local'}
     */
    public static ApiException notFound(String object) {
        return new ApiException(NOT_FOUND, object + " does not exist");
    }

    /** Refuses a valid request that the state of the cluster does not allow, with status 409. Proxmox VE returns 500 here. */
    public static ApiException conflict(@Nullable String reason) {
        return new ApiException(CONFLICT, String.valueOf(reason));
    }
}
