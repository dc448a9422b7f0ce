package org.quorate.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.spi.fence.AgentAction.OFF;
import static org.quorate.spi.fence.AgentAction.ON;
import static org.quorate.spi.fence.AgentAction.STATUS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentAnswer.Done;
import org.quorate.spi.fence.AgentAnswer.Failed;
import org.quorate.spi.fence.AgentAnswer.Power;
import org.quorate.spi.fence.AgentAnswer.Silent;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/**
 * Tests the guarantees that every fence agent gives the node. A subclass implements {@link #agent} and {@link
 * #newDevice}. Every call also fails its test if it throws, returns null, overruns its timeout, or reveals a secret.
 */
@Timeout(300)
public abstract class FenceAgentContract {
    private static final Pattern CREDENTIAL = Pattern.compile("(?i).*(password|passwd|passphrase|secret|token)");
    private static final int CALLERS = 4;
    private static final int ROUNDS = 2;

    private final List<TestDevice> devices = new ArrayList<>();
    private @Nullable FenceAgent agent;

    /** Returns the agent under test. Called once per test. */
    protected abstract FenceAgent agent() throws Exception;

    /** Creates a device that is independent of all others. The contract closes it after the test. */
    protected abstract TestDevice newDevice() throws Exception;

    /** Returns the timeout of calls that must succeed. */
    protected Duration timeout() {
        return Duration.ofSeconds(20);
    }

    /** Returns the timeout of calls to a faulty device. */
    protected Duration shortTimeout() {
        return Duration.ofMillis(500);
    }

    /** Returns how long a call may overrun its timeout on a loaded machine. */
    protected Duration tolerance() {
        return Duration.ofSeconds(5);
    }

    @AfterEach
    final void closeDevices() throws IOException {
        for (var device : devices) {
            device.close();
        }
    }

    @Test
    public final void metadataDescribesEachParameterOnce() throws Exception {
        var metadata = metadata();
        assertThat(metadata.description()).as("the agent's description").isNotBlank();
        assertThat(metadata.parameters())
                .as("parameter names, in which dashes and underscores are equivalent")
                .extracting(parameter -> parameter.name().replace('-', '_'))
                .doesNotHaveDuplicates()
                .doesNotContain("action")
                .allMatch(name -> name.matches("[^\\s=]+"));
        for (var parameter : metadata.parameters()) {
            assertThat(parameter.description())
                    .as("the description of %s", parameter.name())
                    .isNotBlank();
        }
        assertThat(metadata()).as("the metadata of a second call").isEqualTo(metadata);
    }

    @Test
    public final void rulesAndDeviceUseDeclaredParameters() throws Exception {
        var declared = metadata().parameters().stream().map(Parameter::name).toList();
        assertThat(rules())
                .as("parameters with a rule")
                .extracting(ParameterRule::name)
                .doesNotHaveDuplicates()
                .isSubsetOf(declared);
        assertThat(device(true).parameters().keySet())
                .as("the device's parameters; the node passes only declared ones")
                .isSubsetOf(declared)
                .as("the device's parameters, which must include the required ones")
                .containsAll(rules().stream()
                        .filter(ParameterRule::required)
                        .map(ParameterRule::name)
                        .toList());
    }

    @Test
    public final void credentialsAreDeclaredSecret() throws Exception {
        var secrets = secretNames();
        assertThat(metadata().parameters())
                .extracting(Parameter::name)
                .filteredOn(name -> CREDENTIAL.matcher(name).matches() && !secrets.contains(name))
                .as("credentials that parameterRules() does not declare secret")
                .isEmpty();
    }

    @Test
    public final void statusReportsThePowerStateWithoutChangingIt() throws Exception {
        var device = device(true);
        for (boolean on : new boolean[] {true, false, true}) {
            device.setOn(on);
            assertThat(run(STATUS, device, timeout())).as("STATUS").isEqualTo(new Power(on));
            assertThat(device.isOn()).as("the node is on after STATUS").isEqualTo(on);
        }
    }

    @Test
    public final void offAndOnSwitchTheNode() throws Exception {
        var device = device(true);
        assertSwitches(OFF, device);
        assertSwitches(ON, device);
    }

    @Test
    public final void offAndOnAreIdempotent() throws Exception {
        assertSwitches(OFF, device(false));
        assertSwitches(ON, device(true));
    }

    @Test
    public final void offIsVerified() throws Exception {
        var device = device(true);
        device.inject(TestDevice.Fault.STUCK);
        // A first call may spend the short timeout on loading classes, and never reach the device.
        assertThat(run(STATUS, device, timeout())).as("STATUS").isEqualTo(new Power(true));
        assertUnsuccessful("OFF on a device that ignores the command", run(OFF, device, shortTimeout()));
    }

    @Test
    public final void anUnreachableDeviceIsAFailure() throws Exception {
        assertAllActionsFail(TestDevice.Fault.UNREACHABLE);
    }

    @Test
    public final void callsToAnUnresponsiveDeviceTimeOut() throws Exception {
        assertAllActionsFail(TestDevice.Fault.UNRESPONSIVE);
    }

    @Test
    public final void anInterruptIsNotLost() throws Exception {
        var device = device(true);
        device.inject(TestDevice.Fault.UNRESPONSIVE);
        var parameters = withDefaults(device.parameters());
        var instance = instance();
        AgentAnswer answer = CheckedCalls.interrupted(
                "OFF",
                shortTimeout().plus(tolerance()),
                new Silent(Duration.ZERO),
                () -> instance.run(OFF, parameters, shortTimeout()));
        assertUnsuccessful("an interrupted OFF", checked(answer, parameters));
        assertSwitches(OFF, device(true));
    }

    @Test
    public final void wrongSecretsAreNotRevealed() throws Exception {
        var device = device(true);
        var parameters = withDefaults(device.parameters());
        secretNames().forEach(name -> parameters.replace(name, "wrong-4kq7x"));
        if (run(OFF, parameters, shortTimeout()) instanceof Done) {
            assertThat(device.isOn())
                    .as("the node is on after OFF returned Done")
                    .isFalse();
        }
    }

    @Test
    public final void optionalParametersMayBeMissing() throws Exception {
        var required = rules().stream()
                .filter(ParameterRule::required)
                .map(ParameterRule::name)
                .toList();
        var device = device(true);
        // Without its address or port, an agent would fall back to a default and reach a device that is not the fake.
        for (var name : omittableParameters()) {
            var parameters = new HashMap<>(device.parameters());
            if (!required.contains(name) && parameters.remove(name) != null) {
                assertThat(run(STATUS, withDefaults(parameters), shortTimeout()))
                        .as("STATUS of a running node without the parameter %s", name)
                        .isNotIn(new Power(false), new Done());
            }
        }
    }

    /**
     * Returns the parameters that the contract leaves out one at a time, unless they are required. The default is the
     * secret ones. Do not add a parameter without which the agent would contact another device.
     */
    protected List<String> omittableParameters() throws Exception {
        return secretNames();
    }

    @Test
    public final void concurrentCallsAreIndependent() throws Exception {
        instance();
        for (int i = 0; i < CALLERS; i++) {
            device(true);
        }
        CheckedCalls.concurrently(CALLERS, index -> {
            for (int round = 0; round < ROUNDS; round++) {
                assertSwitches(OFF, devices.get(index));
                assertSwitches(ON, devices.get(index));
            }
        });
    }

    private void assertSwitches(AgentAction action, TestDevice device) throws Exception {
        assertThat(run(action, device, timeout())).as("%s", action).isEqualTo(new Done());
        assertThat(device.isOn())
                .as("the node is on after %s returned Done", action)
                .isEqualTo(action == ON);
    }

    private void assertAllActionsFail(TestDevice.Fault fault) throws Exception {
        for (var action : AgentAction.values()) {
            var device = device(action != ON);
            device.inject(fault);
            assertUnsuccessful(action + " on a device that is " + fault, run(action, device, shortTimeout()));
        }
    }

    private static void assertUnsuccessful(String description, AgentAnswer answer) {
        assertThat(answer).as(description).isInstanceOfAny(Failed.class, Silent.class);
    }

    private AgentAnswer run(AgentAction action, TestDevice device, Duration timeout) throws Exception {
        return run(action, withDefaults(device.parameters()), timeout);
    }

    /** Calls {@code runIfSupported}, as the node does. */
    private AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) throws Exception {
        var instance = instance();
        AgentAnswer answer = CheckedCalls.call(action.name(), timeout.plus(tolerance()), () -> {
            try {
                return instance.runIfSupported(action, Map.copyOf(parameters), timeout);
            } catch (FenceAgentException e) {
                return new Failed("declined: " + e.getMessage());
            }
        });
        return checked(answer, parameters);
    }

    private AgentAnswer checked(AgentAnswer answer, Map<String, String> parameters) throws Exception {
        if (answer instanceof Failed(var reason)) {
            assertThat(reason).as("the reason of a failure").isNotBlank();
            for (var name : secretNames()) {
                var secret = parameters.getOrDefault(name, "");
                if (!secret.isEmpty() && reason.contains(secret)) {
                    throw new AssertionError(
                            "a failure reveals the secret parameter " + name + ": " + reason.replace(secret, "***"));
                }
            }
        }
        return answer;
    }

    private Map<String, String> withDefaults(Map<String, String> parameters) throws Exception {
        var all = new HashMap<>(parameters);
        for (var rule : rules()) {
            rule.defaultValue().ifPresent(value -> all.putIfAbsent(rule.name(), value));
        }
        return all;
    }

    private List<String> secretNames() throws Exception {
        return rules().stream()
                .filter(ParameterRule::secret)
                .map(ParameterRule::name)
                .toList();
    }

    private AgentMetadata metadata() throws Exception {
        return CheckedCalls.call("metadata()", timeout().plus(tolerance()), instance()::metadata);
    }

    private List<ParameterRule> rules() throws Exception {
        return CheckedCalls.call("parameterRules()", timeout().plus(tolerance()), instance()::parameterRules);
    }

    private synchronized FenceAgent instance() throws Exception {
        if (agent == null) {
            agent = agent();
        }
        return agent;
    }

    private TestDevice device(boolean on) throws Exception {
        var device = newDevice();
        devices.add(device);
        device.setOn(on);
        return device;
    }
}
