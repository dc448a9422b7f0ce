package org.quorate.cli.api;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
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
}
