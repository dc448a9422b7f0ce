package org.quorate.rest.response;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.input.Excerpt;

/** Ends a request with a status, a message, and the parameters that are wrong. */
public final class Refused extends WebApplicationException {
    private static final long serialVersionUID = 1L;

    private static final int WRONG = 400;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;

    // A reply may quote the request, but does not grow with it.
    private static final int MAX_MESSAGE_CHARS = 4000;
    private static final int MAX_ERRORS = 40;
    private static final int MAX_NAME_CHARS = 64;
    private static final int MAX_ERROR_CHARS = 1000;

    /** Nothing is wrong with a parameter. */
    public Refused(int status, String message) {
        this(status, message, Map.of());
    }

    /** Tells what is wrong with each parameter. */
    public Refused(int status, String message, Map<String, String> errors) {
        super(message, Response.status(status).entity(answer(message, errors)).build());
    }

    /** Shortens the message and the errors to their limits. */
    private static ResponseBody answer(String message, Map<String, String> errors) {
        var shown = new LinkedHashMap<String, String>();
        errors.entrySet().stream()
                .limit(MAX_ERRORS)
                .forEach(error -> shown.put(
                        Excerpt.of(error.getKey(), MAX_NAME_CHARS), Excerpt.of(error.getValue(), MAX_ERROR_CHARS)));
        int omitted = errors.size() - shown.size();
        var rest = omitted == 0 ? "" : " " + omitted + " more errors are not shown.";
        return new ResponseBody(null, Excerpt.of(message, MAX_MESSAGE_CHARS) + rest, shown);
    }

    /** Tells what is wrong with each parameter, as Proxmox VE does. */
    public static Refused wrong(Map<String, String> errors) {
        return new Refused(WRONG, "Parameter verification failed.", errors);
    }

    /** The same with one. */
    public static Refused wrong(String parameter, String why) {
        return wrong(Map.of(parameter, why));
    }

    /** Refuses a caller that lacks a privilege. */
    public static Refused forbidden(String needed) {
        return new Refused(FORBIDDEN, "Permission check failed (" + needed + ")");
    }

    /** Nothing is wrong with the request; the cluster is not in a state for it. Proxmox VE has 500 for that, as for its own faults. */
    public static Refused conflict(@Nullable String why) {
        return new Refused(CONFLICT, String.valueOf(why));
    }
}
