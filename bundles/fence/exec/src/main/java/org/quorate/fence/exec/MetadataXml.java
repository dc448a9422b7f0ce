package org.quorate.fence.exec;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/** What a program says of itself: {@code resource-agent} with its {@code parameters} and {@code actions}. */
final class MetadataXml {
    private static final String ACTION = "action";

    /** The metadata does not mark secrets, so they are recognised by name. */
    private static final Pattern SECRET =
            Pattern.compile("(?i).*(passw(or)?d|passphrase|secret|token|community|(api|access|secret)_?key|_kg)");

    /**
     * What a program declares.
     *
     * @param name the agent's own name, also if the program is a link with another one
     * @param unfences whether nodes must run {@code on} when they start
     */
    record Declared(String name, AgentMetadata metadata, List<ParameterRule> rules, boolean unfences) {}

    private final XMLStreamReader in;
    private final List<Parameter> parameters = new ArrayList<>();
    private final List<ParameterRule> rules = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private String agent = "";
    private String description = "";
    private boolean reboots;
    private boolean lettingIn;

    private MetadataXml(XMLStreamReader in) {
        this.in = in;
    }

    static Declared parse(String text, String program) throws FenceAgentException {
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

    private Declared read() throws XMLStreamException {
        while (in.hasNext()) {
            if (in.next() == XMLStreamConstants.START_ELEMENT) {
                switch (in.getLocalName()) {
                    case "resource-agent" -> {
                        agent = attribute("name");
                        description = attribute("shortdesc");
                    }
                    case "parameter" -> parameter();
                    case ACTION -> action();
                    default -> {} // of interest to people, or to others
                }
            }
        }
        // What only cuts off cannot reboot, or says that nodes must be let in when they start.
        return new Declared(
                agent,
                new AgentMetadata(description, lettingIn || !reboots, parameters),
                List.copyOf(rules),
                lettingIn);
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
        boolean required =
                attribute("required").equals("1") && !attribute("deprecated").equals("1");
        var text = "";
        var defaultValue = "";
        while (in.next() != XMLStreamConstants.END_ELEMENT || !in.getLocalName().equals("parameter")) {
            if (in.isStartElement() && in.getLocalName().equals("getopt")) {
                options.addAll(options(attribute("mixed")));
            } else if (in.isStartElement() && in.getLocalName().equals("shortdesc")) {
                text = in.getElementText().strip();
            } else if (in.isStartElement() && in.getLocalName().equals("content")) {
                defaultValue = attribute("default");
            }
        }
        if (!name.equals(ACTION)) { // the caller's, not the administrator's
            boolean secret = SECRET.matcher(name).matches();
            // The program applies its defaults itself: some depend on other parameters, such as the port on 'ssl'.
            var suffix = defaultValue.isEmpty() || secret ? "" : " (default: " + defaultValue + ")";
            parameters.add(new Parameter(name, options, text + suffix));
            if (names.add(name.replace('-', '_'))) {
                rules.add(new ParameterRule(name, required && defaultValue.isEmpty(), secret, Optional.empty()));
            }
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
