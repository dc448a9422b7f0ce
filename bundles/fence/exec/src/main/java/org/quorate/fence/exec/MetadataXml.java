package org.quorate.fence.exec;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgentException;

/** What a program says of itself: {@code resource-agent} with its {@code parameters} and {@code actions}. */
final class MetadataXml {
    private static final String ACTION = "action";

    private final XMLStreamReader in;
    private final List<Parameter> parameters = new ArrayList<>();
    private String description = "";
    private boolean reboots;
    private boolean lettingIn;

    private MetadataXml(XMLStreamReader in) {
        this.in = in;
    }

    static AgentMetadata parse(String text, String program) throws FenceAgentException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            return new MetadataXml(factory.createXMLStreamReader(new StringReader(text))).read();
        } catch (XMLStreamException e) {
            throw new FenceAgentException(program + " returned no valid metadata: "
                    + String.valueOf(e.getMessage()).replace('\n', ' '));
        }
    }

    private AgentMetadata read() throws XMLStreamException {
        while (in.hasNext()) {
            if (in.next() == XMLStreamConstants.START_ELEMENT) {
                switch (in.getLocalName()) {
                    case "resource-agent" -> description = attribute("shortdesc");
                    case "parameter" -> parameter();
                    case ACTION -> action();
                    default -> {} // of interest to people, or to others
                }
            }
        }
        // What only cuts off cannot reboot, or says that nodes must be let in when they start.
        return new AgentMetadata(description, lettingIn || !reboots, parameters);
    }

    private void action() {
        reboots |= attribute("name").equals("reboot");
        lettingIn |= attribute("name").equals("on") && attribute("automatic").equals("1");
    }

    private void parameter() throws XMLStreamException {
        var name = attribute("name");
        var options = new ArrayList<String>();
        if (!attribute("obsoletes").isEmpty()) {
            options.add(attribute("obsoletes"));
        }
        var text = "";
        while (in.next() != XMLStreamConstants.END_ELEMENT || !in.getLocalName().equals("parameter")) {
            if (in.isStartElement() && in.getLocalName().equals("getopt")) {
                options.addAll(options(attribute("mixed")));
            } else if (in.isStartElement() && in.getLocalName().equals("shortdesc")) {
                text = in.getElementText().strip();
            }
        }
        if (!name.equals(ACTION)) { // the caller's, not the administrator's
            parameters.add(new Parameter(name, options, text));
        }
    }

    /** The words of {@code -a, --ip=[ip]}. */
    private static List<String> options(String getopt) {
        return Arrays.stream(getopt.split("[,\\s]+"))
                .filter(word -> word.startsWith("-"))
                .map(word -> word.replaceFirst("^-+", "").replaceFirst("=.*", ""))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private String attribute(String name) {
        @Nullable String value = in.getAttributeValue(null, name);
        return value == null ? "" : value;
    }
}
