package org.quorate.cli.api;

import jakarta.json.Json;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonGenerator;
import java.io.PrintStream;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.quorate.cli.client.OutputTerminal;
import org.quorate.launcher.StartException;

/** Prints a result in the format that the options select. */
record Output(PrintStream out, String format, TextTable table, boolean quiet) {
    static final List<String> FORMATS = List.of("text", "json", "json-pretty", "yaml");

    /** Takes the output options from the arguments. */
    static Output of(Arguments arguments, PrintStream out) throws StartException {
        boolean json = arguments.takeFlag("json");
        var format = arguments.take("output-format").orElse(json ? "json" : "text");
        if (json && !format.startsWith("json")) {
            throw arguments.error("--json contradicts --output-format " + format + "; give only one of them");
        }
        if (!FORMATS.contains(format)) {
            throw arguments.error(
                    "--output-format: found " + format + ", must be one of " + String.join(", ", FORMATS));
        }
        // An option for the layout selects that of Proxmox VE, also at a terminal.
        var given = arguments.options().keySet();
        boolean readable = arguments.takeFlag("human-readable");
        var style = OutputTerminal.style()
                .filter(_ -> !given.contains("noborder")
                        && !given.contains("noheader")
                        && (readable || !given.contains("human-readable")));
        if (readable && style.isEmpty()) {
            throw arguments.error(
                    "--human-readable 1 is not supported in a pipe or with a layout option; there, sizes are bytes and times are seconds");
        }
        var table = new TextTable(!arguments.takeFlag("noborder"), !arguments.takeFlag("noheader"), style);
        return new Output(out, format, table, arguments.takeFlag("quiet"));
    }

    boolean isText() {
        return format.equals("text");
    }

    /** Prints a result; a table starts with the given columns, as far as the result has them. */
    void print(JsonValue result, List<String> firstColumns) {
        printText(
                switch (format) {
                    case "json" -> result + "\n";
                    case "json-pretty" -> pretty(result) + "\n";
                    case "yaml" -> Yaml.of(result);
                    default -> table.of(result, firstColumns);
                });
    }

    void printText(String text) {
        if (!quiet) {
            out.print(text);
        }
    }

    private static String pretty(JsonValue result) {
        var text = new StringWriter();
        try (var writer = Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                .createWriter(text)) {
            writer.write(result);
        }
        return text.toString().strip();
    }
}
