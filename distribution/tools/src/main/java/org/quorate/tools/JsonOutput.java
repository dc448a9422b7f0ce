package org.quorate.tools;

import jakarta.json.Json;
import jakarta.json.stream.JsonGenerator;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.function.Consumer;

/** Formats the {@code --json} reports of the tools. */
public final class JsonOutput {
    private JsonOutput() {}

    /** Returns an indented JSON object, followed by a newline, with the fields that {@code fields} writes. */
    public static String object(Consumer<JsonGenerator> fields) {
        var text = new StringWriter();
        var factory = Json.createGeneratorFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true));
        try (var json = factory.createGenerator(text)) {
            json.writeStartObject();
            fields.accept(json);
            json.writeEnd();
        }
        return text + "\n";
    }

    /** Rounds a finite number to the given number of decimal places. */
    public static BigDecimal rounded(double value, int places) {
        return BigDecimal.valueOf(value).setScale(places, RoundingMode.HALF_UP);
    }
}
