package org.quorate.fence.service;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.access.SecretMask;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.config.FenceConfig;
import org.quorate.fence.config.Step;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/**
 * What an agent declares about its parameters.
 *
 * @param rules by parameter name
 */
record Declaration(AgentMetadata metadata, Map<String, ParameterRule> rules, Traits traits) {
    private static final String PASSWORD = "password";

    /**
     * The configuration of a device as one agent receives it.
     *
     * @param parameters by the agent's names, with defaults
     * @param missing describes the required parameters that have no value; empty if there are none
     */
    record Binding(Traits traits, Map<String, String> parameters, Secrets secrets, String missing) {}

    /**
     * Applies the declaration to a device.
     *
     * @param password the content of the device's password file
     * @throws FenceAgentException if the agent does not have one of the parameters
     */
    Binding bind(Step step, Optional<String> password) throws FenceAgentException {
        if (!traits.canFence()) {
            throw new FenceAgentException("its agent cannot confirm that a node is off; use another agent on line "
                    + step.deviceLine() + " of " + step.file());
        }
        var values = new TreeMap<String, String>();
        for (var entry : new TreeMap<>(step.parameters()).entrySet()) {
            var parameter = metadata.parameter(entry.getKey()).orElseThrow(() -> unknown(step, entry.getKey()));
            values.put(parameter.name(), entry.getValue());
        }
        if (password.isPresent()) {
            var parameter = passwordParameter()
                    .orElseThrow(() -> new FenceAgentException(
                            "its agent has no parameter 'password'; remove " + FenceFile.passwordPath(step.device())));
            values.put(parameter.name(), password.get());
        }
        var missing = new ArrayList<String>();
        var secrets = new ArrayList<>(password.stream().toList());
        for (var parameter : metadata.parameters()) {
            var rule = rule(parameter);
            if (!isSet(parameter, values)) {
                rule.defaultValue().ifPresent(value -> values.put(parameter.name(), value));
                if (rule.required()) {
                    missing.add(missing(step, parameter));
                }
            }
            if (isSecret(parameter)) {
                secrets.add(values.getOrDefault(parameter.name(), ""));
            }
        }
        return new Binding(
                traits, Collections.unmodifiableMap(values), new Secrets(secrets), String.join("; ", missing));
    }

    /** A program lists a former name both as an alias and as a parameter of its own. */
    private static boolean isSet(Parameter parameter, Map<String, String> values) {
        return values.containsKey(parameter.name())
                || parameter.options().stream().anyMatch(values::containsKey);
    }

    private ParameterRule rule(Parameter parameter) {
        return rules.getOrDefault(
                parameter.name(), new ParameterRule(parameter.name(), false, false, Optional.empty()));
    }

    /** Returns whether a key's value is secret; empty if the agent has no such parameter. */
    Optional<Boolean> isSecret(String key) {
        return metadata.parameter(key).map(this::isSecret);
    }

    /** A password is secret even if the agent has no rules. */
    private boolean isSecret(Parameter parameter) {
        return rule(parameter).secret()
                || parameter.name().equals("passwd")
                || metadata.parameter(PASSWORD).equals(Optional.of(parameter));
    }

    /** Returns the parameter that the password file supplies. */
    Optional<Parameter> passwordParameter() {
        var secret = metadata.parameters().stream().filter(this::isSecret).toList();
        return metadata.parameter(PASSWORD)
                .or(() -> secret.stream().filter(_ -> secret.size() == 1).findFirst());
    }

    private FenceAgentException unknown(Step step, String key) {
        boolean hasSecret = step.parameters().keySet().stream()
                .flatMap(name -> metadata.parameter(name).stream())
                .anyMatch(this::isSecret);
        // The word may be the rest of a secret that contains a space.
        var problem = hasSecret && FenceConfig.ON.equals(step.parameters().get(key))
                ? "its agent does not know one of the flags; quote a secret that contains spaces, or"
                : "its agent has no parameter '" + key + "';";
        return new FenceAgentException(problem + " correct line " + step.deviceLine() + " or " + step.connectLine()
                + " of " + step.file() + " ('quorate fence agent " + step.agent() + "' lists the parameters)");
    }

    private String missing(Step step, Parameter parameter) {
        var remedy = passwordParameter().equals(Optional.of(parameter))
                ? "store it in " + FenceFile.passwordPath(step.device())
                : "add " + parameter.name() + "=VALUE to this line or to line " + step.connectLine();
        return step.file() + ": line " + step.deviceLine() + ": the required parameter '" + parameter.name()
                + "' is missing; " + remedy;
    }

    /** Returns the parameters as {@code fence:agent} shows them. */
    List<FenceAgentInfo.Parameter> describe() {
        return metadata.parameters().stream()
                .map(parameter -> new FenceAgentInfo.Parameter(
                        parameter.name(),
                        String.valueOf(parameter.description()),
                        rule(parameter).required(),
                        isSecret(parameter),
                        rule(parameter).defaultValue().map(value -> isSecret(parameter) ? SecretMask.MASK : value)))
                .toList();
    }
}
