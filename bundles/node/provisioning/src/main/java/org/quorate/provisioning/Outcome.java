package org.quorate.provisioning;

import jakarta.json.Json;
import java.util.Map;

/**
 * The result of a successful request.
 *
 * @param text the report for the operator, with the next step
 * @param fields the same result as the members of a JSON object
 */
public record Outcome(String text, Map<String, Object> fields) {
    /** Returns the fields as a JSON object. */
    public String json() {
        return Json.createObjectBuilder(fields).build().toString();
    }
}
