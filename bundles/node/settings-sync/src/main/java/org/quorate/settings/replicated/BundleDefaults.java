package org.quorate.settings.replicated;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.felix.cm.json.io.Configurations;
import org.osgi.framework.BundleContext;

/** The settings that bundles bring with them. A node that sets some of a bundle has the others nowhere else. */
record BundleDefaults(BundleContext context) {
    static final String FOLDER = "OSGI-INF/configurator";

    /** Nothing if no bundle has any for that PID. */
    Map<String, Object> of(String pid) {
        return Arrays.stream(context.getBundles())
                .flatMap(bundle -> PluginDeclarations.entries(bundle, FOLDER, "*.json").stream())
                .flatMap(file -> Optional.ofNullable(read(file).get(pid)).stream())
                .findFirst()
                .<Map<String, Object>>map(TreeMap::new) // the reader's own maps have nothing for forEach
                .orElse(Map.of());
    }

    private static Map<String, Map<String, Object>> read(URL file) {
        try (var text = new InputStreamReader(file.openStream(), StandardCharsets.UTF_8)) {
            var resource = Configurations.buildReader()
                    .verifyAsBundleResource(true)
                    .build(text)
                    .readConfigurationResource();
            return Map.copyOf(resource.getConfigurations());
        } catch (IOException e) {
            throw new UncheckedIOException("defaults of a bundle cannot be read: " + file, e);
        }
    }
}
