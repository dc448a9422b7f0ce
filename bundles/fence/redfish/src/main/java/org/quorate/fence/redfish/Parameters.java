package org.quorate.fence.redfish;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.fence.redfish.RedfishException.Kind;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.ParameterRule;

/** The parameters of one device. Names and aliases are those of the program {@code fence_redfish}. */
final class Parameters {
    static final String CA_FILE = "ssl_ca";
    static final String FINGERPRINT = "ssl_fingerprint";
    static final String INSECURE = "ssl_insecure";
    static final String ROOT = "redfish_uri";
    static final String SYSTEM = "systems_uri";
    private static final String ADDRESS = "ip";
    private static final String PORT = "ipport";
    private static final String USER = "username";
    private static final String PASSWORD = "password";
    private static final String SSL = "ssl";
    private static final String SECURE = "ssl_secure";

    private static final String DEFAULT_PORT = "443";
    private static final String DEFAULT_ROOT = "/redfish/v1";

    static final AgentMetadata METADATA = new AgentMetadata(
            "Redfish over HTTPS",
            false,
            List.of(
                    new Parameter(ADDRESS, List.of("ipaddr", "a"), "address or host name of the BMC"),
                    new Parameter(PORT, List.of("u"), "HTTPS port of the BMC"),
                    new Parameter(USER, List.of("login", "l"), "BMC user name"),
                    new Parameter(
                            PASSWORD, List.of("passwd", "p"), "BMC password; preferably stored in priv/fence/NAME.pw"),
                    new Parameter(
                            FINGERPRINT,
                            List.of(),
                            "SHA-256 fingerprints of trusted certificates, separated by commas"),
                    new Parameter(CA_FILE, List.of(), "PEM file of the trusted CAs; default: those of the system"),
                    new Parameter(INSECURE, List.of(), "accept any certificate"),
                    new Parameter(SECURE, List.of(), "verify the certificate, which is the default"),
                    new Parameter(SSL, List.of("z"), "use HTTPS, which is the default"),
                    new Parameter(ROOT, List.of(), "path of the service root"),
                    new Parameter(SYSTEM, List.of(), "path of the system, for a BMC that manages several")));

    static final List<ParameterRule> RULES = List.of(
            ParameterRule.required(ADDRESS),
            ParameterRule.defaulted(PORT, DEFAULT_PORT),
            ParameterRule.required(USER),
            ParameterRule.secret(PASSWORD),
            ParameterRule.defaulted(ROOT, DEFAULT_ROOT));

    private final Map<String, String> values;

    Parameters(Map<String, String> values) {
        this.values = values;
    }

    /** Returns whether the program knows all of the parameters. */
    boolean suitProgram() {
        return !values.containsKey(CA_FILE) && !values.containsKey(FINGERPRINT);
    }

    Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    String address() {
        return values.getOrDefault(ADDRESS, "");
    }

    String user() {
        return values.getOrDefault(USER, "");
    }

    String password() {
        return values.getOrDefault(PASSWORD, "");
    }

    String root() throws RedfishException {
        return path(ROOT).orElse(DEFAULT_ROOT);
    }

    Optional<String> system() throws RedfishException {
        return path(SYSTEM);
    }

    private Optional<String> path(String name) throws RedfishException {
        var path = get(name).filter(value -> !value.isEmpty());
        if (path.isPresent() && !path.get().matches("/(?!/)[\\w.~:@!$&'()*+,;=%/-]*")) {
            throw new RedfishException(
                    Kind.UNSUPPORTED, name + "=" + path.get() + " is not a path such as /redfish/v1/Systems/1");
        }
        return path;
    }

    /** Returns the only server that receives requests. */
    URI origin() throws RedfishException {
        var host = address();
        var port = values.getOrDefault(PORT, DEFAULT_PORT);
        if (!port.matches("[1-9][0-9]{0,4}") || Integer.parseInt(port) > 0xffff) {
            throw new RedfishException(Kind.UNSUPPORTED, "ipport=" + port + " is not a port from 1 to 65535");
        }
        var invalid = new RedfishException(
                Kind.UNSUPPORTED,
                "ip=" + host + " is not an address or host name; omit the scheme, and set the port in ipport");
        if (!host.matches("[\\w.:%\\[\\]-]+")) {
            throw invalid;
        }
        try {
            return new URI("https", null, host, Integer.parseInt(port), "/", null, null);
        } catch (URISyntaxException e) {
            throw invalid;
        }
    }

    /** Returns whether any certificate is accepted. Refuses parameters that contradict each other. */
    boolean insecure() throws RedfishException {
        if (!flag(SSL, true)) {
            throw new RedfishException(Kind.UNSUPPORTED, "the built-in agent does not support ssl=0 (only HTTPS)");
        }
        boolean insecure = flag(INSECURE, false);
        if (flag(SECURE, !insecure) == insecure) {
            throw new RedfishException(Kind.UNSUPPORTED, SECURE + " contradicts " + INSECURE + "; remove " + SECURE);
        }
        if ((insecure && !suitProgram()) || (values.containsKey(CA_FILE) && values.containsKey(FINGERPRINT))) {
            throw new RedfishException("set only one of " + FINGERPRINT + ", " + CA_FILE + " and " + INSECURE);
        }
        return insecure;
    }

    private boolean flag(String name, boolean defaultValue) throws RedfishException {
        var value = values.get(name);
        if (value == null) {
            return defaultValue;
        }
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "1", "yes", "on", "true" -> true;
            case "0", "no", "off", "false" -> false;
            default -> throw new RedfishException(Kind.UNSUPPORTED, name + "=" + value + " is neither 1 nor 0");
        };
    }
}
