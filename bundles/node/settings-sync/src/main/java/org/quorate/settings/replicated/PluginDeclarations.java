package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.quorate.input.LimitedInput;
import org.quorate.settings.replicated.SettingTypes.Described;
import org.quorate.support.ProductPart;

/**
 * What one bundle of a plugin declares about settings.
 *
 * @param head whether it only represents a product, whose name is not a PID
 * @param components the PIDs of its components
 * @param defaults its Configurator resources, by PID
 * @param product the defaults that the header {@value #HEADER} names, by PID
 * @param problems the defaults that cannot be read
 */
record PluginDeclarations(
        String name,
        boolean head,
        Map<String, Described> described,
        Set<String> components,
        Map<String, Map<String, Object>> defaults,
        Map<String, Map<String, Object>> product,
        List<String> problems) {
    private static final String HEADER = "Quorate-Defaults";
    private static final Pattern COMPONENT_PIDS =
            Pattern.compile("(?:<(?:\\w+:)?component\\b[^>]*\\sname|\\sconfiguration-pid)=[\"']([^\"']+)");

    /** Reads a resolved bundle without running its code. */
    static PluginDeclarations of(Bundle bundle) {
        var read = new PluginDeclarations(
                String.valueOf(bundle.getSymbolicName()),
                bundle.getHeaders("").get(ProductPart.HEADER) != null,
                SettingTypes.of(bundle),
                new HashSet<>(),
                new HashMap<>(),
                new HashMap<>(),
                new ArrayList<>());
        entries(bundle, "OSGI-INF", "*.xml").forEach(read::addComponents);
        entries(bundle, BundleDefaults.FOLDER, "*.json").forEach(read::addDefaults);
        var path = bundle.getHeaders("").get(HEADER);
        if (path != null) {
            read.addProduct(path.strip(), bundle.getEntry(path.strip()));
        }
        return read;
    }

    static List<URL> entries(Bundle bundle, String directory, String pattern) {
        var entries = bundle.findEntries(directory, pattern, false);
        return entries == null ? List.of() : Collections.list(entries);
    }

    private static byte[] content(URL file) throws IOException {
        try (var in = new LimitedInput(file.openStream())) {
            return in.readAllBytes();
        }
    }

    private void addComponents(URL file) {
        try {
            var text = new String(content(file), UTF_8);
            var match = COMPONENT_PIDS.matcher(text);
            for (int from = 0; match.find(from); from = match.start() + 1) {
                components.addAll(List.of(match.group(1).split(" +", -1)));
            }
        } catch (IOException _) {
            // Declarative Services reports the file
        }
    }

    private void addDefaults(URL file) {
        try {
            defaults.putAll(SettingsFile.byPid(content(file)));
        } catch (IOException | BadSettingsException _) {
            // the Configurator reports the file
        }
    }

    private void addProduct(String path, @Nullable URL file) {
        try {
            if (file == null) {
                throw new BadSettingsException("the header " + HEADER + " names a file that does not exist");
            }
            product.putAll(SettingsFile.byPid(content(file)));
        } catch (IOException | BadSettingsException e) {
            problems.add("the defaults of " + name + " are ignored: " + path + ": " + e.getMessage());
        }
    }

    /** Returns whether the bundle uses a PID. A ManagedService declares none, but usually has one below the symbolic name. */
    boolean uses(String pid) {
        var base = SettingTypes.base(pid);
        return described.containsKey(base)
                || components.contains(base)
                || defaults.containsKey(pid)
                || product.containsKey(pid)
                || (!head && (base + ".").startsWith(name + "."));
    }
}
