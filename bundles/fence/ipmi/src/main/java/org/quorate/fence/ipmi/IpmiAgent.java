package org.quorate.fence.ipmi;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/** {@code fence_ipmilan} and its other names, without a program. */
@Component(
        property = {
            FenceAgent.NAME + "=fence_ipmilan",
            FenceAgent.NAME + "=fence_ipmilanplus",
            FenceAgent.NAME + "=fence_idrac",
            FenceAgent.NAME + "=fence_ilo3",
            FenceAgent.NAME + "=fence_ilo4",
            FenceAgent.NAME + "=fence_ilo5",
            FenceAgent.NAME + "=fence_imm"
        })
public final class IpmiAgent implements FenceAgent {
    private static final String ADDRESS = "ip";
    private static final String PORT = "ipport";
    private static final String USER = "username";
    private static final String PASSWORD = "password";
    private static final String SUITE = "cipher";
    private static final String PRIVILEGE = "privlvl";
    private static final String VERSION_2 = "lanplus";

    private static final AgentMetadata METADATA = new AgentMetadata(
            "IPMI 2.0 over LAN",
            false,
            List.of(
                    new Parameter(ADDRESS, List.of("ipaddr", "a"), "address of the BMC"),
                    new Parameter(PORT, List.of("u"), "UDP port of the BMC"),
                    new Parameter(USER, List.of("login", "l"), "BMC user name"),
                    new Parameter(
                            PASSWORD, List.of("passwd", "p"), "BMC password; preferably stored in priv/fence/NAME.pw"),
                    new Parameter(VERSION_2, List.of("P"), "use IPMI 2.0; detected by default"),
                    new Parameter(
                            SUITE, List.of("C"), "cipher suite, 17 or 3; default: the first that the BMC supports"),
                    new Parameter(PRIVILEGE, List.of("L"), "USER, OPERATOR or ADMINISTRATOR")));

    private static final String DEFAULT_PORT = "623";
    private static final String DEFAULT_PRIVILEGE = "ADMINISTRATOR";
    private static final Map<String, Suite> SUITES = Map.of("17", Suite.SHA256, "3", Suite.SHA1);
    private static final Map<String, Integer> PRIVILEGES = Map.of("USER", 2, "OPERATOR", 3, "ADMINISTRATOR", 4);
    private static final Set<String> FALSE = Set.of("0", "NO", "OFF", "FALSE");

    private static final int CHASSIS = 0;
    private static final int STATUS = 1;
    private static final int CONTROL = 2;
    private static final int SWITCH_OFF = 0;
    private static final int SWITCH_ON = 1;
    private static final long PAUSE_MILLIS = 500;

    @Override
    public AgentMetadata metadata() {
        return METADATA;
    }

    @Override
    public List<ParameterRule> parameterRules() {
        return List.of(
                ParameterRule.required(ADDRESS),
                ParameterRule.defaulted(PORT, DEFAULT_PORT),
                ParameterRule.secret(PASSWORD),
                ParameterRule.defaulted(PRIVILEGE, DEFAULT_PRIVILEGE));
    }

    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws InterruptedException {
        try {
            return runIfSupported(action, parameters, timeout);
        } catch (FenceAgentException e) {
            return new AgentAnswer.Failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public AgentAnswer runIfSupported(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws FenceAgentException, InterruptedException {
        try (var line = new Line(address(parameters), timeout);
                var session = session(line, parameters)) {
            if (action == AgentAction.STATUS) {
                return new AgentAnswer.Power(isOn(session));
            }
            boolean wanted = action == AgentAction.ON;
            if (isOn(session) != wanted) {
                session.command(CHASSIS, CONTROL, wanted ? SWITCH_ON : SWITCH_OFF);
            }
            while (isOn(session) != wanted) {
                if (line.left() < 0) {
                    return new AgentAnswer.Silent(timeout);
                }
                Thread.sleep(PAUSE_MILLIS);
            }
            return new AgentAnswer.Done();
        } catch (IpmiException e) {
            return new AgentAnswer.Failed(String.valueOf(e.getMessage()));
        }
    }

    private static InetSocketAddress address(Map<String, String> parameters) throws IpmiException {
        var host = parameters.getOrDefault(ADDRESS, "");
        var port = parameters.getOrDefault(PORT, DEFAULT_PORT);
        if (host.isEmpty() || !port.matches("[1-9][0-9]{0,4}") || Integer.parseInt(port) > 0xffff) {
            throw new IpmiException(
                    host.isEmpty() ? "parameter ip is missing" : "ipport " + port + " is not a valid port");
        }
        var address = new InetSocketAddress(host, Integer.parseInt(port));
        if (address.isUnresolved()) {
            throw new IpmiException("unknown host " + host);
        }
        return address;
    }

    private static Session session(Line line, Map<String, String> parameters)
            throws IpmiException, FenceAgentException {
        var account = new Account(
                parameters.getOrDefault(USER, ""),
                parameters.getOrDefault(PASSWORD, ""),
                one(PRIVILEGE, parameters.getOrDefault(PRIVILEGE, DEFAULT_PRIVILEGE), PRIVILEGES));
        var suite = one(SUITE, parameters.getOrDefault(SUITE, "17"), SUITES);
        requireVersion2(line, parameters);
        if (parameters.containsKey(SUITE)) {
            return new Session(line, suite, account);
        }
        try {
            return new Session(line, Suite.SHA256, account);
        } catch (UnknownSuiteException e) {
            return new Session(line, Suite.SHA1, account);
        }
    }

    /** Declines a device that is configured for IPMI 1.5 or, without {@code lanplus}, has nothing newer. */
    private static void requireVersion2(Line line, Map<String, String> parameters)
            throws IpmiException, FenceAgentException {
        var value = parameters.get(VERSION_2);
        if (value == null) {
            if (VersionProbe.lacksVersion2(line)) {
                throw new FenceAgentException("the BMC has only IPMI 1.5, which the built-in agent does not support");
            }
        } else if (FALSE.contains(value.toUpperCase(Locale.ROOT))) {
            throw new FenceAgentException("the built-in agent does not support lanplus=" + value + " (IPMI 1.5)");
        }
    }

    private static <T> T one(String name, String value, Map<String, T> known) throws FenceAgentException {
        var found = known.get(value.toUpperCase(Locale.ROOT));
        if (found == null) {
            throw new FenceAgentException("the built-in agent does not support " + name + "=" + value + " (only "
                    + String.join(", ", known.keySet().stream().sorted().toList()) + ")");
        }
        return found;
    }

    private static boolean isOn(Session session) throws IpmiException {
        var status = session.command(CHASSIS, STATUS);
        if (status.length == 0) {
            throw new IpmiException("the BMC did not report the power state");
        }
        return (status[0] & 1) == 1;
    }
}
