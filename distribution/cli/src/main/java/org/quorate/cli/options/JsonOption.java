package org.quorate.cli.options;

import jakarta.json.Json;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The option {@code --json} of a command that runs in this process. */
public final class JsonOption {
    @Option(names = "--json", description = "Print the result as JSON, in the last line.")
    private boolean json;

    /** Prints a result as text, or as an object with these members. */
    public void print(String text, Map<String, ?> members) {
        System.out.println(
                json
                        ? Json.createObjectBuilder(new TreeMap<String, Object>(members))
                                .build()
                                .toString()
                        : text);
    }

    /** Prints a line that the JSON form omits. */
    public void printText(String text) {
        if (!json) {
            System.out.println(text);
        }
    }
}
