package org.quorate.tools.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.OptionalDouble;
import java.util.Properties;

/** Peer results recorded on another machine, used when no peer runs. */
final class RecordedResults {
    private static final String RESOURCE = "recorded.properties";
    private static final String SOURCE = "source";

    private final Properties measurements = new Properties();

    private RecordedResults() {}

    /** Loads the shipped results that apply. Only those for HA are independent of cluster size and transport. */
    static RecordedResults of(int nodes, TransportSettings transportSettings) {
        var recorded = new RecordedResults();
        recorded.load();
        if (nodes != BenchOptions.DEFAULT_NODES || !transportSettings.equals(TransportSettings.DEFAULT)) {
            recorded.measurements
                    .keySet()
                    .removeIf(id -> !id.equals(SOURCE) && !id.toString().startsWith(MetricIds.HA));
        }
        return recorded;
    }

    private void load() {
        try (InputStream in = RecordedResults.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalStateException(RESOURCE + " is missing from the tools jar");
            }
            measurements.load(new InputStreamReader(in, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a one-line description of their origin. */
    String source() {
        return measurements.getProperty(SOURCE, "");
    }

    OptionalDouble value(String id) {
        String text = measurements.getProperty(id);
        return text == null ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(text));
    }

    /** Returns the number of results. */
    int count() {
        return Math.max(0, measurements.size() - 1); // Excludes the source property.
    }
}
