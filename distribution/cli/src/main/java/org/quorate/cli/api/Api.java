package org.quorate.cli.api;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.launcher.StartException;

/** The REST API, as the commands use it. */
interface Api {
    /**
     * Sends a request and returns the whole body of the response.
     *
     * @param path the segments below {@code /api2/json}, not encoded
     * @throws StartException with the API's message if the request fails
     */
    JsonObject send(Verb verb, List<String> path, Map<String, String> parameters) throws StartException;

    /** Sends a request and returns the response without its {@code data} wrapper. */
    default JsonValue call(Verb verb, List<String> path, Map<String, String> parameters) throws StartException {
        var body = send(verb, path, parameters);
        return body.getOrDefault("data", body);
    }

    /** Returns the body of a successful response, and otherwise throws with its message. */
    static JsonObject checked(String program, String request, int status, JsonObject body) throws StartException {
        if (status >= HttpURLConnection.HTTP_OK && status < HttpURLConnection.HTTP_MULT_CHOICE) {
            return body;
        }
        var lines = new ArrayList<String>();
        lines.add(program + ": " + request + ": "
                + body.getString("message", "the request failed").strip() + " (" + status + ")");
        if (body.get("errors") instanceof JsonObject errors) {
            errors.forEach((name, problem) -> lines.add("--" + name + ": " + TextTable.cell(problem)));
        }
        throw new StartException(
                status == HttpURLConnection.HTTP_BAD_REQUEST
                        ? StartException.CONFIGURATION
                        : StartException.ENVIRONMENT,
                lines);
    }
}
