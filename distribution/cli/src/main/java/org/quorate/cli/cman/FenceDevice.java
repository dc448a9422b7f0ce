package org.quorate.cli.cman;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.launcher.StartException;

/**
 * A {@code device} element merged with its {@code fencedevice}.
 *
 * @param action in lower case; empty if the agent's default applied
 * @param parameters by the names of today's agents, without the secrets
 */
record FenceDevice(
        String name, String agent, String action, Map<String, String> parameters, Map<String, String> secrets) {
    static final String PASSWORD = "password";

    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("hostname", "ip"),
            Map.entry("ipaddr", "ip"),
            Map.entry("udpport", "ipport"),
            Map.entry("login", "username"),
            Map.entry("passwd", PASSWORD),
            Map.entry("passwd_script", "password_script"),
            Map.entry("port", "plug"),
            Map.entry("module_name", "plug"),
            Map.entry("secure", "ssh"),
            Map.entry("cmd_prompt", "command_prompt"),
            Map.entry("option", "action"));

    private static final Pattern SECRET =
            Pattern.compile("(?i).*(passw(or)?d|passphrase|secret|token|community|(api|access|secret)_?key|_kg)");
    private static final Pattern HOST_AND_PORT = Pattern.compile("([^:]+):([0-9]+)");

    /** Merges the attributes; those of {@code use} override those of {@code definition}. */
    static FenceDevice of(Element definition, Element use, Report report) throws StartException {
        var agent = definition.name("agent");
        var parameters = new TreeMap<String, String>();
        for (var element : List.of(definition, use)) {
            element.visit();
            parameters.putAll(parameters(element, element == definition, report));
        }
        var address = HOST_AND_PORT.matcher(parameters.getOrDefault("ip", ""));
        if (address.matches()) {
            parameters.put("ip", address.group(1));
            parameters.putIfAbsent("ipport", address.group(2));
        }
        var action = parameters.getOrDefault("action", "").toLowerCase(Locale.ROOT);
        parameters.remove("action");
        var secrets = new TreeMap<>(parameters);
        secrets.keySet().removeIf(SECRET.asMatchPredicate().negate());
        parameters.keySet().removeAll(secrets.keySet());
        if (secrets.containsKey(PASSWORD) && secrets.get(PASSWORD).equals(parameters.get("username"))) {
            report.warn(definition, "the password repeats another attribute; check that this is not a copying error");
        }
        definition.text("name");
        return new FenceDevice(use.text("name"), agent, action, parameters, secrets);
    }

    private static Map<String, String> parameters(Element element, boolean hasAgent, Report report)
            throws StartException {
        var parameters = new TreeMap<String, String>();
        for (var attribute : element.attributeNames()) {
            var key = RENAMED.getOrDefault(attribute, attribute);
            if (key.equals("name") || (key.equals("agent") && hasAgent)) {
                continue;
            }
            var value = element.singleLine(attribute);
            if (value.isEmpty()) {
                report.omit(element, attribute, "it is empty, so the agent's default applies");
            } else if (!key.matches("[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}") || key.matches("node|agent")) {
                report.omit(element, attribute, "fence.cfg cannot pass a parameter of this name to the agent");
            } else if (parameters.putIfAbsent(key, value) != null) {
                report.omit(element, attribute, "an earlier attribute already sets the agent's parameter " + key);
            }
        }
        return parameters;
    }

    boolean switchesOn() {
        return action.equals("on") || action.equals("enable");
    }

    boolean switchesOff() {
        return action.equals("off") || action.equals("disable");
    }

    boolean isSameOutlet(FenceDevice other) {
        return name.equals(other.name)
                && parameters.getOrDefault("plug", "").equals(other.parameters.getOrDefault("plug", ""))
                && parameters.getOrDefault("switch", "").equals(other.parameters.getOrDefault("switch", ""))
                && parameters.getOrDefault("ip", "").equals(other.parameters.getOrDefault("ip", ""));
    }
}
