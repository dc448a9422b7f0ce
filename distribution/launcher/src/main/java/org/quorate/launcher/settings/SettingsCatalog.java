package org.quorate.launcher.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarInputStream;
import java.util.jar.Manifest;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import org.quorate.input.LimitedInput;

/** The PIDs and keys that bundles declare, read from their JAR files. */
public final class SettingsCatalog {
    private static final int MAX_DEPTH = 4;

    /** The types of each key by PID. A key has several if several versions of a bundle exist. */
    private final Map<String, Map<String, List<KeyType>>> described = new TreeMap<>();

    /** The PIDs of components, which need not describe their keys. */
    private final Set<String> components = new HashSet<>();

    /** A bundle that registers a ManagedService declares no PID, but usually uses one below its symbolic name. */
    private final Set<String> namespaces = new HashSet<>(Set.of("org.apache.felix", "org.osgi"));

    /** Starts with the settings of the plugin manager, which runs before Config Admin and has no Metatype description. */
    public SettingsCatalog() {
        add(
                "org.quorate.plugins.local",
                Map.of(
                        "trust.store", new KeyType("String", false, null, null, List.of()),
                        "start.timeout.seconds",
                                new KeyType("Integer", false, BigDecimal.ONE, BigDecimal.valueOf(999), List.of())));
    }

    /** Adds the bundles and product archives in and below a directory whose file names have the prefix. */
    public void addBundles(Path directory, String prefix) {
        try (var files = Files.walk(directory, MAX_DEPTH)) {
            files.filter(file -> file.toString().matches("(?s).*\\.(jar|zip)")
                            && file.getFileName().toString().startsWith(prefix))
                    .filter(Files::isRegularFile)
                    .forEach(this::addBundle);
        } catch (IOException | UncheckedIOException _) {
            // all of these directories are optional
        }
    }

    private void addBundle(Path file) {
        try (var jar = new JarFile(file.toFile(), false)) {
            addNamespace(jar.getManifest());
            for (var entry : Collections.list(jar.entries())) {
                if (isDescription(entry)) {
                    try (var in = jar.getInputStream(entry)) {
                        read(in);
                    }
                } else if (entry.getName().startsWith("bundles/")
                        && entry.getName().endsWith(".jar")) {
                    addProductBundle(jar.getInputStream(entry));
                }
            }
        } catch (IOException | XMLStreamException | IllegalArgumentException _) {
            // the plugin manager reports a damaged bundle
        }
    }

    private void addProductBundle(InputStream content) throws IOException, XMLStreamException {
        try (var bundle = new JarInputStream(content, false)) {
            addNamespace(bundle.getManifest());
            for (var entry = bundle.getNextJarEntry(); entry != null; entry = bundle.getNextJarEntry()) {
                if (isDescription(entry)) {
                    read(new ByteArrayInputStream(
                            bundle.readNBytes(LimitedInput.MAX_BYTES))); // the parser closes its input
                }
            }
        }
    }

    private void addNamespace(@Nullable Manifest manifest) {
        String name = manifest == null ? null : manifest.getMainAttributes().getValue("Bundle-SymbolicName");
        if (name != null && !name.startsWith("org.quorate.")) {
            namespaces.add(name.split(";", 2)[0].strip());
        }
    }

    private static boolean isDescription(JarEntry entry) {
        return entry.getName().startsWith("OSGI-INF/") && entry.getName().endsWith(".xml");
    }

    /** Reads a Metatype document or a component description. */
    private void read(InputStream in) throws XMLStreamException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        var xml = factory.createXMLStreamReader(in);
        var definitions = new HashMap<String, Map<String, KeyType>>();
        var designates = new HashMap<String, String>();
        Map<String, KeyType> keys = new HashMap<>();
        List<String> options = new ArrayList<>();
        var pid = "";
        while (xml.hasNext()) {
            if (xml.next() != XMLStreamReader.START_ELEMENT) {
                continue;
            }
            switch (xml.getLocalName()) {
                case "component" ->
                    components.addAll(List.of(attribute(xml, "configuration-pid", attribute(xml, "name", ""))
                            .split(" +")));
                case "OCD" -> keys = definitions.computeIfAbsent(attribute(xml, "id", ""), _ -> new HashMap<>());
                case "AD" -> {
                    options = new ArrayList<>();
                    boolean list = !attribute(xml, "cardinality", "0").equals("0");
                    keys.put(
                            attribute(xml, "id", ""),
                            new KeyType(
                                    attribute(xml, "type", "String"),
                                    list,
                                    bound(xml, "min"),
                                    bound(xml, "max"),
                                    options));
                }
                case "Option" -> options.add(attribute(xml, "value", ""));
                case "Designate" -> pid = attribute(xml, "factoryPid", attribute(xml, "pid", ""));
                case "Object" -> designates.put(pid, attribute(xml, "ocdref", ""));
                default -> {}
            }
        }
        designates.forEach((name, definition) -> add(name, definitions.getOrDefault(definition, Map.of())));
    }

    private static String attribute(XMLStreamReader xml, String name, String byDefault) {
        String value = xml.getAttributeValue(null, name);
        return value == null ? byDefault : value;
    }

    private static @Nullable BigDecimal bound(XMLStreamReader xml, String name) {
        var text = attribute(xml, name, "");
        return text.matches("-?[0-9]+(\\.[0-9]+)?") ? new BigDecimal(text) : null;
    }

    private void add(String pid, Map<String, KeyType> keys) {
        var known = described.computeIfAbsent(pid, _ -> new TreeMap<>());
        keys.forEach((key, type) ->
                known.computeIfAbsent(key, _ -> new ArrayList<>()).add(type));
    }

    /** Returns the keys of a PID or factory PID; empty if no bundle describes them. */
    Optional<Map<String, List<KeyType>>> keys(String pid) {
        return Optional.ofNullable(described.get(pid));
    }

    boolean knows(String pid) {
        return described.containsKey(pid)
                || components.contains(pid)
                || namespaces.stream().anyMatch(name -> (pid + ".").startsWith(name + "."));
    }

    Set<String> describedPids() {
        return described.keySet();
    }
}
