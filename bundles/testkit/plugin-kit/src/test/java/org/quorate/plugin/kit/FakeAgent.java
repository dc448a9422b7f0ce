package org.quorate.plugin.kit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.ParameterRule;

/** An agent for outlets in memory, with at most one planted bug. */
final class FakeAgent implements FenceAgent {
    static final String PASSWORD = "hunter2";

    /** A bug, the check that must catch it, and a part of that check's message. */
    enum Bug {
        DUPLICATE_PARAMETER("metadataDescribesEachParameterOnce", "parameter names"),
        NO_DESCRIPTION("metadataDescribesEachParameterOnce", "description"),
        RULE_WITHOUT_PARAMETER("rulesAndDeviceUseDeclaredParameters", "parameters with a rule"),
        UNDECLARED_SECRET("credentialsAreDeclaredSecret", "does not declare secret"),
        CACHES_STATUS("statusReportsThePowerStateWithoutChangingIt", "STATUS"),
        DOES_NOT_SWITCH("offAndOnSwitchTheNode", "after OFF returned Done"),
        IGNORES_DEFAULT("offAndOnSwitchTheNode", "no protocol"),
        RETURNS_NULL("offAndOnSwitchTheNode", "OFF returned null"),
        THROWS_ERROR("offAndOnSwitchTheNode", "OFF threw java.lang.NoClassDefFoundError"),
        TOGGLES("offAndOnAreIdempotent", "OFF"),
        DOES_NOT_VERIFY("offIsVerified", "ignores the command"),
        UNREACHABLE_IS_OFF("anUnreachableDeviceIsAFailure", "STATUS on a device that is UNREACHABLE"),
        EMPTY_REASON("anUnreachableDeviceIsAFailure", "reason"),
        REVEALS_PASSWORD("anUnreachableDeviceIsAFailure", "reveals the secret parameter password"),
        IGNORES_TIMEOUT("callsToAnUnresponsiveDeviceTimeOut", "did not return within"),
        SWALLOWS_INTERRUPT("anInterruptIsNotLost", "swallowed an interrupt"),
        REVEALS_WRONG_PASSWORD("wrongSecretsAreNotRevealed", "reveals the secret parameter password"),
        NEEDS_OPTIONAL_PASSWORD("optionalParametersMayBeMissing", "NullPointerException"),
        SHARES_OUTLET("concurrentCallsAreIndependent", "concurrent callers");

        final String check;
        final String message;

        Bug(String check, String message) {
            this.check = check;
            this.message = message;
        }
    }

    private final @Nullable Bug bug;
    private final List<Outlet> outlets = new CopyOnWriteArrayList<>();
    private final CountDownLatch overlap = new CountDownLatch(2);
    private volatile @Nullable Outlet selected;

    private static final class Outlet implements TestDevice {
        final int plug;
        volatile boolean on;
        volatile @Nullable Fault fault;

        Outlet(int plug) {
            this.plug = plug;
        }

        @Override
        public Map<String, String> parameters() {
            return Map.of("plug", Integer.toString(plug), "password", PASSWORD);
        }

        @Override
        public boolean isOn() {
            return on;
        }

        @Override
        public void setOn(boolean value) {
            on = value;
        }

        @Override
        public void inject(Fault value) {
            fault = value;
        }
    }

    FakeAgent(@Nullable Bug bug) {
        this.bug = bug;
    }

    boolean has(Bug other) {
        return bug == other;
    }

    TestDevice newOutlet() {
        outlets.add(new Outlet(outlets.size()));
        return outlets.getLast();
    }

    @Override
    public AgentMetadata metadata() {
        return new AgentMetadata(
                has(Bug.NO_DESCRIPTION) ? "" : "Outlets in memory",
                false,
                List.of(
                        new Parameter("plug", List.of(), "outlet number"),
                        new Parameter(has(Bug.DUPLICATE_PARAMETER) ? "plug" : "protocol", List.of(), "protocol"),
                        new Parameter("password", List.of(), "password")));
    }

    @Override
    public List<ParameterRule> parameterRules() {
        var rules = new ArrayList<>(List.of(ParameterRule.required(has(Bug.RULE_WITHOUT_PARAMETER) ? "port" : "plug")));
        if (!has(Bug.UNDECLARED_SECRET)) {
            rules.add(ParameterRule.secret("password"));
        }
        if (!has(Bug.IGNORES_DEFAULT)) {
            rules.add(ParameterRule.defaulted("protocol", "2"));
        }
        return rules;
    }

    @Override
    @SuppressWarnings("NullAway") // the planted bugs
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws InterruptedException {
        if (has(Bug.RETURNS_NULL)) {
            return null;
        } else if (has(Bug.THROWS_ERROR)) {
            throw new NoClassDefFoundError("com/example/Client");
        } else if (!parameters.containsKey("protocol")) {
            return new AgentAnswer.Failed("no protocol");
        }
        var password = parameters.get("password");
        if (has(Bug.NEEDS_OPTIONAL_PASSWORD) ? !password.equals(PASSWORD) : !PASSWORD.equals(password)) {
            return new AgentAnswer.Failed("login refused" + (has(Bug.REVEALS_WRONG_PASSWORD) ? ": " + password : ""));
        }
        var outlet = select(outlets.get(Integer.parseInt(parameters.get("plug"))));
        if (outlet.fault == TestDevice.Fault.UNREACHABLE) {
            return unreachable();
        } else if (outlet.fault == TestDevice.Fault.UNRESPONSIVE) {
            return awaitResponse(timeout);
        }
        return action == AgentAction.STATUS
                ? new AgentAnswer.Power(outlet.on || has(Bug.CACHES_STATUS))
                : set(outlet, action == AgentAction.ON);
    }

    private Outlet select(Outlet outlet) throws InterruptedException {
        if (!has(Bug.SHARES_OUTLET)) {
            return outlet;
        }
        selected = outlet;
        overlap.countDown();
        overlap.await();
        return Objects.requireNonNull(selected);
    }

    private AgentAnswer unreachable() {
        if (has(Bug.UNREACHABLE_IS_OFF)) {
            return new AgentAnswer.Power(false);
        }
        return new AgentAnswer.Failed(
                has(Bug.EMPTY_REASON) ? "" : has(Bug.REVEALS_PASSWORD) ? "admin:" + PASSWORD + " refused" : "refused");
    }

    private AgentAnswer awaitResponse(Duration timeout) throws InterruptedException {
        try {
            var _ = new CountDownLatch(1)
                    .await(has(Bug.IGNORES_TIMEOUT) ? Long.MAX_VALUE : timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            if (!has(Bug.SWALLOWS_INTERRUPT)) {
                throw e;
            }
        }
        return new AgentAnswer.Silent(timeout);
    }

    private AgentAnswer set(Outlet outlet, boolean on) {
        if (outlet.fault != TestDevice.Fault.STUCK && !has(Bug.DOES_NOT_SWITCH)) {
            outlet.on = has(Bug.TOGGLES) ? !outlet.on : on;
        }
        return outlet.on == on || has(Bug.DOES_NOT_VERIFY) || has(Bug.DOES_NOT_SWITCH)
                ? new AgentAnswer.Done()
                : new AgentAnswer.Failed("the outlet did not switch");
    }
}
