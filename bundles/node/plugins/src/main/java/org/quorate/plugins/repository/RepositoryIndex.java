package org.quorate.plugins.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;
import org.osgi.framework.Version;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.JarChecks;
import org.quorate.support.Sha256;

/** Reads and writes the XML format of the OSGi Repository Service. Only the identity and the content of a resource are used. */
public final class RepositoryIndex {
    /** The name of the index in a repository's directory. */
    public static final String FILE = "index.xml";

    private static final String NAMESPACE = "http://www.osgi.org/xmlns/repository/v1.0.0";
    private static final String IDENTITY = "osgi.identity";
    private static final String CONTENT = "osgi.content";

    /**
     * One version of a bundle or product.
     *
     * @param url the location of the file, which may be relative to the index
     * @param sha256 the digest in hexadecimal; empty if the index has none
     */
    public record Resource(String name, Version version, boolean product, String url, String sha256, long bytes) {
        @Override
        public String toString() {
            return name + " " + version;
        }
    }

    private RepositoryIndex() {}

    /** Describes the JAR and ZIP files in a directory, without its subdirectories. */
    public static List<Resource> scan(Path directory) throws IOException, PluginException {
        var resources = new TreeMap<String, Resource>();
        try (var files = Files.newDirectoryStream(directory, "[!.]*.{jar,zip}")) {
            for (var file : files) {
                var resource = describe(file);
                var other = resources.put(resource.toString(), resource);
                if (other != null && !other.sha256.equals(resource.sha256)) {
                    throw new PluginException(
                            file + " and " + other.url + " are both " + resource + "; delete one of them");
                }
            }
        }
        return List.copyOf(resources.values());
    }

    private static Resource describe(Path file) throws IOException, PluginException {
        try {
            var identity = JarChecks.identify(file);
            var url = URLEncoder.encode(file.getFileName().toString(), UTF_8).replace("+", "%20");
            return new Resource(
                    identity.name(), identity.version(), identity.product(), url, Sha256.hex(file), Files.size(file));
        } catch (PluginException e) {
            throw new PluginException(file + ": " + e.getMessage());
        }
    }

    /** Writes an index. The caller closes the stream. */
    public static void write(List<Resource> resources, OutputStream out) throws IOException {
        try {
            var xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out, "UTF-8");
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("repository");
            xml.writeDefaultNamespace(NAMESPACE);
            for (var resource : resources) {
                xml.writeCharacters("\n");
                xml.writeStartElement("resource");
                capability(xml, IDENTITY, resource.name);
                attribute(xml, "version", "Version", resource.version);
                attribute(xml, "type", "String", resource.product ? "org.quorate.product" : "osgi.bundle");
                xml.writeEndElement();
                capability(xml, CONTENT, resource.sha256);
                attribute(xml, "url", "String", resource.url);
                attribute(xml, "size", "Long", resource.bytes);
                attribute(xml, "mime", "String", resource.product ? "application/zip" : "application/vnd.osgi.bundle");
                xml.writeEndElement();
                xml.writeEndElement();
            }
            xml.writeCharacters("\n");
            xml.writeEndDocument();
            xml.flush();
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
    }

    private static void capability(XMLStreamWriter xml, String namespace, String value) throws XMLStreamException {
        xml.writeStartElement("capability");
        xml.writeAttribute("namespace", namespace);
        attribute(xml, namespace, "String", value);
    }

    private static void attribute(XMLStreamWriter xml, String name, String type, Object value)
            throws XMLStreamException {
        xml.writeEmptyElement("attribute");
        xml.writeAttribute("name", name);
        xml.writeAttribute("type", type);
        xml.writeAttribute("value", value.toString());
    }

    static List<Resource> parse(byte[] content) throws XMLStreamException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        var xml = factory.createXMLStreamReader(new ByteArrayInputStream(content));
        xml.nextTag();
        xml.require(XMLStreamConstants.START_ELEMENT, NAMESPACE, "repository");
        var resources = new ArrayList<Resource>();
        var attributes = new HashMap<String, String>();
        var capability = "";
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                switch (xml.getLocalName()) {
                    case "capability" -> capability = xml.getAttributeValue(null, "namespace");
                    case "requirement" -> capability = "";
                    case "attribute" ->
                        attributes.putIfAbsent(
                                capability + " " + xml.getAttributeValue(null, "name"),
                                Objects.requireNonNullElse(xml.getAttributeValue(null, "value"), ""));
                    case "referral" ->
                        throw new XMLStreamException("referrals to other indexes are not supported", xml.getLocation());
                    default -> {}
                }
            } else if (xml.isEndElement() && xml.getLocalName().equals("resource")) {
                resources.add(resource(attributes, xml));
                attributes.clear();
            }
        }
        return resources;
    }

    private static Resource resource(Map<String, String> attributes, XMLStreamReader xml) throws XMLStreamException {
        try {
            return new Resource(
                    attributes.getOrDefault(IDENTITY + " " + IDENTITY, ""),
                    Version.parseVersion(attributes.get(IDENTITY + " version")),
                    "org.quorate.product".equals(attributes.get(IDENTITY + " type")),
                    attributes.getOrDefault(CONTENT + " url", ""),
                    attributes.getOrDefault(CONTENT + " " + CONTENT, "").toLowerCase(Locale.ROOT),
                    Long.parseLong(attributes.getOrDefault(CONTENT + " size", "0")));
        } catch (IllegalArgumentException e) {
            throw new XMLStreamException("the version or size is invalid: " + e.getMessage(), xml.getLocation(), e);
        }
    }
}
