package org.quorate.cli.client;

import jakarta.json.Json;
import java.util.Map;

/**
 * The result of a command that runs in the client.
 *
 * @param text the human-readable form, with the next step
 * @param facts the fields of the JSON form
 */
record Outcome(String text, Map<String, Object> facts) {
    void print(boolean json) {
        System.out.println(json ? Json.createObjectBuilder(facts).build().toString() : text);
    }
}
