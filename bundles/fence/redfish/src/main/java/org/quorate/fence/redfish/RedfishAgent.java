package org.quorate.fence.redfish;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.SecretMask;
import org.quorate.fence.redfish.RedfishException.Kind;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/** {@code fence_redfish} without a program. */
@Component(property = FenceAgent.NAME + "=fence_redfish")
public final class RedfishAgent implements FenceAgent {
    private static final int MAX_MESSAGE_CHARS = 700;

    @Override
    public AgentMetadata metadata() {
        return Parameters.METADATA;
    }

    @Override
    public List<ParameterRule> parameterRules() {
        return Parameters.RULES;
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
    public AgentAnswer runIfSupported(AgentAction action, Map<String, String> values, Duration timeout)
            throws FenceAgentException, InterruptedException {
        var parameters = new Parameters(values);
        var deadline = Deadline.after(timeout);
        try (var connection = new Connection(parameters.origin(), new CertificateCheck(parameters));
                var session = new Session(connection, parameters, deadline)) {
            var system = ComputerSystem.find(session, parameters, deadline);
            if (action == AgentAction.STATUS) {
                return new AgentAnswer.Power(system.isOn());
            }
            system.switchTo(action == AgentAction.ON);
            return new AgentAnswer.Done();
        } catch (RedfishException e) {
            if (e.kind() == Kind.TIMEOUT) {
                return new AgentAnswer.Silent(timeout);
            }
            var message = printable(String.valueOf(e.getMessage()), parameters.password());
            if (e.kind() == Kind.UNSUPPORTED && parameters.suitProgram()) {
                throw new FenceAgentException(message);
            }
            return new AgentAnswer.Failed(message);
        }
    }

    /** A message can quote the BMC. The password is removed first, because the node would not recognize a part of it. */
    private static String printable(String message, String password) {
        var line = SecretMask.values(message, List.of(password)).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
        return line.length() > MAX_MESSAGE_CHARS ? line.substring(0, MAX_MESSAGE_CHARS) + "..." : line;
    }
}
