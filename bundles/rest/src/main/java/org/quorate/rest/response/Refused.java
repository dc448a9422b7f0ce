package org.quorate.rest.response;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Ends a request with a status, a message, and the parameters that are wrong. */
public final class Refused extends WebApplicationException {
    private static final long serialVersionUID = 1L;

    private static final int WRONG = 400;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;

    /** Nothing is wrong with a parameter. */
    public Refused(int status, String message) {
        this(status, message, Map.of());
    }

    /** Tells what is wrong with each parameter. */
    public Refused(int status, String message, Map<String, String> errors) {
        super(
                message,
                Response.status(status)
                        .entity(new Answer(null, message, errors))
                        .build());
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
