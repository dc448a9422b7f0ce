package org.quorate.rest.response;

import jakarta.json.spi.JsonProvider;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;

/** Writes an error in the API's form outside of Jersey. Classes that outlive this bundle may use only the constants. */
public final class ErrorReply {
    /** The content type. */
    public static final String TYPE = "application/json;charset=UTF-8";

    /** The message for a request that no route has received. */
    public static final String RETRY = "a part of the API is starting or stopping; send the request again";

    /** The {@code Retry-After} of such a request, which {@code pvesh} repeats by itself. */
    public static final String RETRY_SECONDS = "1";

    /** The {@code Retry-After} of any other reply with status 503, such as that of a disabled feature. */
    public static final String LATER_SECONDS = "5";

    private static final JsonProvider JSON = JsonProvider.provider();

    private ErrorReply() {}

    /** Returns the body. */
    public static String json(String message) {
        return JSON.createObjectBuilder()
                .addNull("data")
                .add("message", message)
                .build()
                .toString();
    }

    /** Refuses a request. Outside the API, where a browser shows the reply, an error other than 503 is plain text. */
    public static void send(HttpServletRequest request, HttpServletResponse response, int status, String message)
            throws IOException {
        boolean unavailable = status == HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        boolean json = unavailable || request.getRequestURI().startsWith("/api2/");
        if (unavailable) {
            response.setHeader("Retry-After", RETRY_SECONDS);
        }
        ReasonPhrase.of(new ResponseBody(null, message, Map.of()))
                .ifPresent(reason -> request.setAttribute(ReasonPhrase.ATTRIBUTE, reason));
        response.setStatus(status);
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setContentType(json ? TYPE : "text/plain;charset=UTF-8");
        response.getWriter().write(json ? json(message) : message + "\n");
    }
}
