package org.quorate.cli.client;

import jakarta.json.Json;
import java.util.Map;
import org.quorate.launcher.Arguments;

/**
 * What a command has done that needs no node.
 *
 * @param text for people, with the next step
 * @param facts the same for programs
 */
record Outcome(String text, Map<String, Object> facts) {
    static final String JSON = "--json";

    void print(Arguments arguments) {
        print(arguments.has(JSON));
    }

    void print(boolean json) {
        System.out.println(json ? Json.createObjectBuilder(facts).build().toString() : text);
    }
}
