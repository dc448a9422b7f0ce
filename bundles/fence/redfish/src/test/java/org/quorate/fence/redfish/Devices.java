package org.quorate.fence.redfish;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.quorate.plugin.kit.redfish.RedfishMock;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.FenceAgentException;

/** Calls the agent for a mock. */
final class Devices {
    private Devices() {}

    /** Returns the address and the account, and settings of the form {@code name=value}. */
    static Map<String, String> parameters(RedfishMock bmc, String... settings) {
        var parameters = new HashMap<>(Map.of(
                "ip", RedfishMock.ADDRESS,
                "ipport", String.valueOf(bmc.port()),
                "username", RedfishMock.USER,
                "password", RedfishMock.PASSWORD));
        for (var setting : settings) {
            var parts = setting.split("=", 2);
            parameters.put(parts[0], parts[1]);
        }
        return parameters;
    }

    static Map<String, String> pinned(RedfishMock bmc, String... settings) {
        var parameters = parameters(bmc, settings);
        parameters.put("ssl_fingerprint", bmc.fingerprint());
        return parameters;
    }

    static AgentAnswer run(AgentAction action, Map<String, String> parameters)
            throws FenceAgentException, InterruptedException {
        return new RedfishAgent().runIfSupported(action, parameters, Duration.ofSeconds(30));
    }

    /** Returns the reason why {@code OFF} fails. */
    static String failure(Map<String, String> parameters) throws FenceAgentException, InterruptedException {
        var answer = run(AgentAction.OFF, parameters);
        assertThat(answer).isInstanceOf(AgentAnswer.Failed.class);
        return ((AgentAnswer.Failed) answer).reason();
    }
}
