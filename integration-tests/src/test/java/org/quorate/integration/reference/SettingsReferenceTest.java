package org.quorate.integration.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Generates the tables of settings from the Metatype descriptions in the distribution. */
class SettingsReferenceTest {
    private final SortedMap<String, String> rowsByPid = new TreeMap<>();

    @Test
    void theReferenceIsCurrent() throws Exception {
        try (var jars = Files.newDirectoryStream(GeneratedFile.DISTRIBUTION.resolve("system"), "org.quorate.*.jar")) {
            for (var jar : jars) {
                addBundle(jar);
            }
        }
        GeneratedFile.of("docs/reference/settings.md")
                .assertTables(List.of("PID", "Key", "Default", "Range", "Meaning"), rowsByPid);
    }

    private void addBundle(Path file) throws IOException, ParserConfigurationException, SAXException {
        var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
        try (var jar = new JarFile(file.toFile())) {
            for (var entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("OSGI-INF/metatype/.*\\.xml")) {
                    addDefinition(parser.parse(jar.getInputStream(entry)).getDocumentElement());
                }
            }
        }
    }

    /** bnd writes one document for each definition. */
    private void addDefinition(Element document) {
        var designates = elements(document, "Designate");
        assertThat(designates)
                .as("@Designate for %s", document.getAttribute("localization"))
                .isNotEmpty();
        for (var designate : designates) {
            var pid = designate.getAttribute(designate.hasAttribute("factoryPid") ? "factoryPid" : "pid");
            var rows = new StringBuilder();
            for (var key : elements(document, "AD")) {
                var byDefault = key.getAttribute("default");
                assertThat(key.getAttribute("description"))
                        .as("description of %s in %s", key.getAttribute("id"), pid)
                        .isNotBlank();
                rows.append(GeneratedFile.row(
                        rows.isEmpty() ? "`" + pid + "`" : "",
                        "`" + key.getAttribute("id") + "`",
                        byDefault.isEmpty() ? "empty" : "`" + byDefault + "`",
                        range(key),
                        key.getAttribute("description")));
            }
            rowsByPid.put(pid, rows.toString());
        }
    }

    private static String range(Element key) {
        var min = key.getAttribute("min");
        var max = key.getAttribute("max");
        if (!min.isEmpty()) {
            return max.isEmpty() ? "≥ " + min : min + "–" + max;
        }
        if (!max.isEmpty()) {
            return "≤ " + max;
        }
        return GeneratedFile.code(elements(key, "Option").stream()
                .map(option -> option.getAttribute("value"))
                .toList());
    }

    private static List<Element> elements(Element parent, String name) {
        var nodes = parent.getElementsByTagName(name);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(index -> (Element) nodes.item(index))
                .toList();
    }
}
