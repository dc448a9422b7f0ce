package org.quorate.integration.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Who sets one thing of a bundle in {@code etc/quorate.json} replaces its configuration: what is not there comes from the component.
 * So that has the same defaults.
 */
class DefaultsTest {
    private static final Pattern SETTING = Pattern.compile("\"([a-z.]+)(?::\\w+)?\": \"?([^\"\\[\\],{}\\s]+)");

    @Test
    void whatIsNotSetHasTheDefaultOfTheBundle() throws IOException {
        var bundles = bundlesWithDefaults();
        assertThat(bundles).hasSizeGreaterThan(3);
        for (var bundle : bundles) {
            var components = components(bundle);
            SETTING.matcher(Files.readString(defaults(bundle)))
                    .results()
                    .forEach(setting -> assertThat(components).containsPattern(property(setting)));
        }
    }

    private static String property(MatchResult setting) {
        return "<property name=\"" + Pattern.quote(setting.group(1)) + "\"[^>]* value=\""
                + Pattern.quote(setting.group(2)) + "\"/>";
    }

    private static List<Path> bundlesWithDefaults() throws IOException {
        try (var bundles = Files.walk(Path.of("../bundles"), 2)) {
            return bundles.map(bundle -> bundle.resolve("target/classes/OSGI-INF"))
                    .filter(folder -> Files.exists(defaults(folder)))
                    .toList();
        }
    }

    private static Path defaults(Path folder) {
        return folder.resolve("configurator/defaults.json");
    }

    private static String components(Path folder) throws IOException {
        try (var files = Files.newDirectoryStream(folder, "*.xml")) {
            var texts = new StringBuilder();
            for (var file : files) {
                texts.append(Files.readString(file));
            }
            return texts.toString();
        }
    }
}
