package org.quorate.ha.ocf;

import java.io.StringReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The output of an agent's {@code meta-data} action.
 *
 * @param required the parameters that must be set and have no default
 * @param timeouts by action; the longest if an action is listed for several roles or depths
 */
record AgentMetadata(
        Set<String> parameters, Set<String> required, Set<String> actions, Map<String, Duration> timeouts) {
    /** Parses the XML without loading a DTD or any entity. */
    static AgentMetadata parse(String xml) throws XMLStreamException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        var in = factory.createXMLStreamReader(new StringReader(xml));
        var parameters = new HashSet<String>();
        var required = new HashSet<String>();
        var actions = new HashSet<String>();
        var timeouts = new HashMap<String, Duration>();
        var parameter = "";
        while (in.hasNext()) {
            if (in.next() != XMLStreamConstants.START_ELEMENT) {
                continue;
            }
            var name = attribute(in, "name");
            switch (in.getLocalName()) {
                case "parameter" -> {
                    parameter = name;
                    parameters.add(name);
                    if (Set.of("1", "true").contains(attribute(in, "required"))) {
                        required.add(name);
                    }
                }
                case "content" -> {
                    if (!attribute(in, "default").isBlank()) {
                        required.remove(parameter);
                    }
                }
                case "deprecated" -> required.remove(parameter);
                case "action" -> {
                    actions.add(name);
                    Durations.parse(attribute(in, "timeout"))
                            .ifPresent(time -> timeouts.merge(name, time, Durations::max));
                }
                default -> {} // descriptions
            }
        }
        if (actions.isEmpty()) {
            throw new XMLStreamException("it lists no actions");
        }
        return new AgentMetadata(
                Set.copyOf(parameters), Set.copyOf(required), Set.copyOf(actions), Map.copyOf(timeouts));
    }

    private static String attribute(XMLStreamReader in, String name) {
        return Objects.requireNonNullElse(in.getAttributeValue(null, name), "");
    }
}
