package org.quorate.cli.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** A Declarative Services component of a built-in bundle. */
record ComponentDescription(String bundle, String feature, Element xml) {
    /** Reads the components of Quorate's own bundles in a directory. */
    static List<ComponentDescription> readAll(Path system) throws IOException {
        var components = new ArrayList<ComponentDescription>();
        try (var files = Files.list(system)) {
            for (var file : files.sorted().toList()) {
                try (var jar = new JarFile(file.toFile(), false)) {
                    read(jar, components);
                } catch (ParserConfigurationException | SAXException e) {
                    throw new IOException(file + " has an invalid component description", e);
                }
            }
        }
        return components;
    }

    private static void read(JarFile jar, List<ComponentDescription> components)
            throws IOException, ParserConfigurationException, SAXException {
        var headers = jar.getManifest().getMainAttributes();
        var feature = headers.getValue("Quorate-Feature");
        var entries = headers.getValue("Service-Component");
        if (feature == null || entries == null) {
            return;
        }
        var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
        for (var entry : entries.split(",", -1)) {
            components.add(new ComponentDescription(
                    headers.getValue("Bundle-SymbolicName").split(";", 2)[0].strip(),
                    feature.split(";", 2)[0].strip(),
                    parser.parse(jar.getInputStream(jar.getEntry(entry.strip())))
                            .getDocumentElement()));
        }
    }

    String name() {
        return xml.getAttribute("name");
    }

    /** Returns the PIDs of the component, except the default, which is the name of its class. */
    Stream<String> pids() {
        return Stream.of((name() + " " + xml.getAttribute("configuration-pid")).split(" +"))
                .filter(pid -> pid.matches("[^A-Z]+"));
    }

    /** Loads the class from the class path, without initializing it. */
    Class<?> implementation() throws ClassNotFoundException {
        return Class.forName(
                elements("implementation").findFirst().orElseThrow().getAttribute("class"),
                false,
                getClass().getClassLoader());
    }

    boolean provides(Class<?> service) {
        return elements("provide")
                .anyMatch(provide -> provide.getAttribute("interface").equals(service.getName()));
    }

    /** Returns the values of a property; none if it is absent. */
    List<String> property(String name) {
        return elements("property")
                .filter(property -> property.getAttribute("name").equals(name))
                .flatMap(property -> (property.getAttribute("value") + property.getTextContent())
                        .strip()
                        .lines())
                .map(String::strip)
                .toList();
    }

    private Stream<Element> elements(String tag) {
        var nodes = xml.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }
}
