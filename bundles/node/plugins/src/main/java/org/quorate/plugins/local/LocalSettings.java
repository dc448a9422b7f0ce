package org.quorate.plugins.local;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Hashtable;
import java.util.Map;
import java.util.Optional;
import org.apache.felix.cm.json.io.Configurations;
import org.quorate.input.LimitedInput;

/**
 * The settings of {@link #PID} in {@code etc/quorate.json}. They are read from the file because JARs are checked before Config Admin
 * starts, and because the cluster must not be able to change which signers a node trusts.
 *
 * @param error why the settings are invalid, in which case every JAR is refused; otherwise empty
 */
record LocalSettings(Optional<Path> trustStore, Duration startTimeout, String error) {
    static final String PID = "org.quorate.plugins.local";

    private static final String TRUST_STORE = "trust.store";
    private static final String START_TIMEOUT = "start.timeout.seconds";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    static LocalSettings read(Path home) {
        var file = home.resolve("etc/quorate.json");
        try {
            return of(home, Files.exists(file) ? section(LimitedInput.text(file)) : Map.of());
        } catch (IOException | RuntimeException e) {
            return new LocalSettings(
                    Optional.empty(),
                    DEFAULT_TIMEOUT,
                    file + " is invalid (" + e.getMessage() + "); correct it and restart the node");
        }
    }

    private static Map<String, Object> section(String json) throws IOException {
        return Configurations.buildReader()
                .verifyAsBundleResource(true)
                .build(new StringReader(json))
                .readConfigurationResource()
                .getConfigurations()
                .getOrDefault(PID, new Hashtable<>());
    }

    private static LocalSettings of(Path home, Map<String, Object> values) {
        for (var key : values.keySet()) {
            if (!key.equals(TRUST_STORE) && !key.equals(START_TIMEOUT) && !key.startsWith(":configurator:")) {
                throw new IllegalArgumentException(
                        PID + " has no key " + key + ", only " + TRUST_STORE + " and " + START_TIMEOUT);
            }
        }
        var seconds =
                values.getOrDefault(START_TIMEOUT, DEFAULT_TIMEOUT.toSeconds()).toString();
        if (!seconds.matches("[1-9][0-9]{0,2}")) {
            throw new IllegalArgumentException(START_TIMEOUT + " is " + seconds + ", must be from 1 to 999");
        }
        var trustStore =
                Optional.of(values.getOrDefault(TRUST_STORE, "").toString()).filter(path -> !path.isEmpty());
        return new LocalSettings(trustStore.map(home::resolve), Duration.ofSeconds(Long.parseLong(seconds)), "");
    }
}
