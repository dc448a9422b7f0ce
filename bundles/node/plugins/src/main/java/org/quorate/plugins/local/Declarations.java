package org.quorate.plugins.local;

import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads from the content of a resolved bundle which services it may register, and which components and defaults it has. Runs none of its code. */
final class Declarations {
    private static final int MAX_ENTRY_BYTES = 1 << 20;

    private static final Pattern PACKAGE_TERM = Pattern.compile("\\(osgi\\.wiring\\.package=[^)]*\\)");

    private Declarations() {}

    /** Returns false only if the bundle has no way to register a service with one of the interfaces and with these properties. */
    static boolean mayProvide(Bundle bundle, List<String> types, Map<String, String> properties) {
        try {
            return Bundles.isFragment(bundle)
                    || bundle.getHeaders("").get(Constants.BUNDLE_ACTIVATOR) != null
                    || declares(bundle, types, properties)
                    || !entries(bundle, "/", "*.jar", true).isEmpty()
                    || contains(bundle, "*.class", Set.of("registerService"))
                    || contains(bundle, "*.json", properties.keySet()); // default settings override a description
        } catch (IOException | SAXException | ParserConfigurationException _) {
            return true;
        }
    }

    /** Returns whether the bundle's descriptions alone explain such a service, without the operator's settings. */
    static boolean explains(Bundle bundle, List<String> types, Map<String, String> properties) {
        try {
            return declares(bundle, types, properties);
        } catch (IOException | SAXException | ParserConfigurationException _) {
            return false;
        }
    }

    private static boolean declares(Bundle bundle, List<String> types, Map<String, String> properties)
            throws IOException, SAXException, ParserConfigurationException {
        return components(bundle).stream()
                .filter(component -> children(component, "provide")
                        .anyMatch(provide -> types.contains(provide.getAttribute("interface"))))
                .anyMatch(component -> properties.entrySet().stream()
                        .allMatch(wanted -> mayHave(component, wanted.getKey(), wanted.getValue())));
    }

    private static List<Element> components(Bundle bundle)
            throws IOException, SAXException, ParserConfigurationException {
        var factory = DocumentBuilderFactory.newDefaultNSInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        var components = new ArrayList<Element>();
        for (var description : descriptions(bundle)) {
            try (var in = description.openStream()) {
                elements(factory.newDocumentBuilder().parse(in).getElementsByTagNameNS("*", "component"))
                        .forEach(components::add);
            }
        }
        return components;
    }

    /** Describes a component whose description or class cannot be loaded. The component runtime only logs that. Initializes no class. */
    static Optional<String> unloadable(Bundle bundle) {
        try {
            return (Bundles.isFragment(bundle) ? List.<Element>of() : components(bundle))
                    .stream()
                            .flatMap(component -> children(component, "implementation"))
                            .flatMap(
                                    implementation -> unloadable(bundle, implementation.getAttribute("class")).stream())
                            .findFirst();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            return Optional.of("a component description cannot be read: " + e.getMessage());
        }
    }

    private static Optional<String> unloadable(Bundle bundle, String type) {
        try {
            var _ = bundle.loadClass(type).getConstructors(); // links the class
            return Optional.empty();
        } catch (ClassNotFoundException | LinkageError e) {
            return e instanceof NoClassDefFoundError
                            && isOptional(bundle, String.valueOf(e.getMessage()).replace('/', '.'))
                    ? Optional.empty()
                    : Optional.of("the component class " + type + " cannot be loaded: " + e);
        }
    }

    /** A component may need an optional import, and then stays inactive without it. */
    private static boolean isOptional(Bundle bundle, String type) {
        var wanted = Map.<String, Object>of(
                PackageNamespace.PACKAGE_NAMESPACE, type.substring(0, Math.max(0, type.lastIndexOf('.'))));
        return bundle.adapt(BundleRevision.class).getDeclaredRequirements(PackageNamespace.PACKAGE_NAMESPACE).stream()
                .map(BundleRequirement::getDirectives)
                .filter(directives ->
                        !directives.getOrDefault("resolution", "mandatory").equals("mandatory"))
                .flatMap(directives -> PACKAGE_TERM
                        .matcher(directives.getOrDefault("filter", ""))
                        .results())
                .anyMatch(term -> Services.matches(term.group(), wanted));
    }

    /** Returns the resources from which the Configurator takes the default settings of these bundles. */
    static Set<String> defaults(List<Bundle> bundles) {
        var texts = new HashSet<String>();
        for (var bundle : bundles) {
            for (var entry : entries(bundle, "OSGI-INF/configurator", "*.json", false)) {
                try (var in = entry.openStream()) {
                    texts.add(new String(in.readNBytes(MAX_ENTRY_BYTES), StandardCharsets.ISO_8859_1));
                } catch (IOException _) {
                    texts.add(entry.toString()); // unlike any other
                }
            }
        }
        return texts;
    }

    private static List<URL> descriptions(Bundle bundle) {
        return Stream.ofNullable(bundle.getHeaders("").get("Service-Component"))
                .flatMap(header -> Arrays.stream(header.replace("\"", "").split("[,; ]+")))
                .flatMap(path -> {
                    int name = path.lastIndexOf('/') + 1;
                    return entries(bundle, name == 0 ? "/" : path.substring(0, name), path.substring(name), false)
                            .stream();
                })
                .toList();
    }

    /** A property that the description lacks can come from settings or from a file. */
    private static boolean mayHave(Element component, String name, String value) {
        var values = children(component, "property")
                .filter(property -> property.getAttribute("name").equalsIgnoreCase(name))
                .flatMap(property -> (property.getAttribute("value") + "\n" + property.getTextContent()).lines())
                .map(String::strip)
                .toList();
        return values.isEmpty()
                || values.contains(value)
                || children(component, "properties").findAny().isPresent();
    }

    private static Stream<Element> children(Element parent, String name) {
        return elements(parent.getElementsByTagNameNS("*", name));
    }

    private static Stream<Element> elements(NodeList nodes) {
        return IntStream.range(0, nodes.getLength()).mapToObj(index -> (Element) nodes.item(index));
    }

    private static boolean contains(Bundle bundle, String pattern, Set<String> texts) throws IOException {
        for (var entry : entries(bundle, "/", pattern, true)) {
            try (var in = entry.openStream()) {
                var content = new String(in.readNBytes(MAX_ENTRY_BYTES), StandardCharsets.ISO_8859_1);
                if (in.read() >= 0 || texts.stream().anyMatch(content::contains)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<URL> entries(Bundle bundle, String directory, String pattern, boolean recurse) {
        var found = bundle.findEntries(directory, pattern, recurse);
        return found == null ? List.of() : Collections.list(found);
    }
}
