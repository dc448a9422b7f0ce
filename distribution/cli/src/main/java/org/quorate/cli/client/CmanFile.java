package org.quorate.cli.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.quorate.input.Excerpt;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.CreateRequest;
import org.quorate.provisioning.home.ClusterFiles;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** A {@code cluster.conf} of cman, as Proxmox VE 2 and 3 had it. */
final class CmanFile {
    private static final int MOST_VOTES = 0xFFFF;

    /** As many as a ring can have. */
    private static final int MAX_NODES = 384;

    private static final int MAX_DEPTH = 100;
    private static final int MAX_QUOTED_CHARS = 200;

    /** The longest name in the DNS. */
    private static final int MAX_NAME_CHARS = 253;

    private final String place;
    private final Element cluster;

    private CmanFile(String place, Element cluster) {
        this.place = place;
        this.cluster = cluster;
    }

    static CmanFile read(String command, Path file) throws StartException {
        var place = command + ": " + file + ": ";
        try {
            var in = new ByteArrayInputStream(LimitedInput.bytes(file));
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", Integer.toString(MAX_DEPTH));
            var reader = factory.newDocumentBuilder();
            reader.setErrorHandler(new DefaultHandler()); // else it writes to the standard error
            var root = reader.parse(in).getDocumentElement();
            if (!root.getTagName().equals("cluster")) {
                throw StartException.usage(
                        place + "found <" + quoted(root.getTagName()) + ">, must begin with <cluster>");
            }
            return new CmanFile(place, root);
        } catch (SAXParseException e) {
            throw StartException.usage(place + "line " + e.getLineNumber() + ": " + quoted(e.getMessage()));
        } catch (SAXException e) {
            throw StartException.usage(place + quoted(e.getMessage()));
        } catch (LimitedInput.TooLargeException e) {
            throw StartException.usage(place + e.getMessage() + "; check that it is the cluster.conf of cman");
        } catch (IOException e) {
            throw StartException.environment(place + IoErrors.describe(e));
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the XML parser of this JVM does not support secure processing", e);
        }
    }

    /** The same nodes, with the same votes under the same rules. */
    ClusterFiles converted() throws StartException {
        var nodes = new ArrayList<List<String>>();
        var found = elements("clusternode");
        if (found.size() > MAX_NODES) {
            throw StartException.usage(
                    place + "found " + found.size() + " <clusternode> elements, must be at most " + MAX_NODES);
        }
        for (var node : found) {
            var name = attribute(node, "name");
            nodes.add(List.of(
                    "name: " + name.replaceFirst("\\..*", ""),
                    "nodeid: " + number(node, "nodeid", nodes.size() + 1, 1),
                    "quorum_votes: " + number(node, "votes", 1, 0),
                    "ring0_addr: " + name));
        }
        if (nodes.isEmpty()) {
            throw StartException.usage(place + "no <clusternode> element found");
        }
        return new ClusterFiles(
                attribute(cluster, "name"),
                number(cluster, "config_version", 1, 1),
                nodes,
                quorum(),
                List.of("token_coefficient: " + CreateRequest.DEFAULT_TOKEN_COEFFICIENT, "link_mode: passive"));
    }

    /** One of two was enough for cman from the start, without having seen the other. */
    private List<String> quorum() throws StartException {
        for (var cman : elements("cman")) {
            if (cman.getAttribute("two_node").equals("1")) {
                return List.of("two_node: 1", "wait_for_all: 0");
            }
            if (cman.hasAttribute("expected_votes")) {
                return List.of("expected_votes: " + number(cman, "expected_votes", 1, 1));
            }
        }
        return List.of();
    }

    /** What has no place in a {@code corosync.conf}, in words. */
    List<String> left() {
        var left = new ArrayList<String>();
        for (var device : elements("fencedevice")) {
            left.add("fence device " + device.getAttribute("name") + " (" + device.getAttribute("agent") + ")");
        }
        for (var service : elements("pvevm")) {
            left.add("HA service " + service.getAttribute("vmid"));
        }
        return left;
    }

    private static String quoted(@Nullable String text) {
        return Excerpt.of(String.valueOf(text), MAX_QUOTED_CHARS).replaceAll("\\p{Cntrl}", "?");
    }

    private List<Element> elements(String tag) {
        var found = cluster.getElementsByTagName(tag);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }

    private String attribute(Element element, String name) throws StartException {
        var value = element.getAttribute(name);
        if (value.length() > MAX_NAME_CHARS || !value.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw StartException.usage(place + "<" + element.getTagName() + "> " + name + ": found \"" + quoted(value)
                    + "\", must be a name of letters, digits, dots and hyphens, at most " + MAX_NAME_CHARS
                    + " characters");
        }
        return value;
    }

    private int number(Element element, String name, int absent, int least) throws StartException {
        var value = element.getAttribute(name);
        if (value.isEmpty()) {
            return absent;
        }
        if (!value.matches("[0-9]{1,9}") || Integer.parseInt(value) < least || Integer.parseInt(value) > MOST_VOTES) {
            throw StartException.usage(place + "<" + element.getTagName() + "> " + name + ": found \"" + quoted(value)
                    + "\", must be a number from " + least + " to " + MOST_VOTES);
        }
        return Integer.parseInt(value);
    }
}
