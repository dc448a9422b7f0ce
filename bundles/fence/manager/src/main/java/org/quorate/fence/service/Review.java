package org.quorate.fence.service;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.fence.FenceChange;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.ConfigText;
import org.quorate.fence.config.FenceConfig;
import org.quorate.fence.config.FenceConfigException;
import org.quorate.fence.config.Step;
import org.quorate.spi.fence.AgentAction;

/** One validation of a staged fence configuration. It changes nothing. Not thread safe. */
final class Review {
    /** How devices are tested. */
    enum Tests {
        NONE,
        /** A failed status query is a problem. */
        REQUIRED,
        /** A failed status query is a warning. */
        ADVISORY
    }

    private final Devices devices;
    private final KnownNames names;
    private final String self;
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<Candidate> candidates = new ArrayList<>();
    private final List<FencePath> results = new ArrayList<>();

    private record Candidate(String node, int level, Step step, Call call) {}

    Review(Devices devices, KnownNames names, String self) {
        this.devices = devices;
        this.names = names;
        this.self = self;
    }

    /** Contacts the devices only if the file is valid. */
    void run(String staged, Tests tests) throws InterruptedException {
        FenceConfig config;
        try {
            config = FenceConfig.parse(staged, Staging.PATH);
        } catch (FenceConfigException e) {
            e.problems().forEach(problem -> problems.add(Staging.PATH + ": " + problem));
            return;
        }
        config.warnings().forEach((line, warning) -> warnings.add(at(line) + warning));
        warnOfNodesWithoutDevice(config);
        for (var node : config.nodes().entrySet()) {
            var levels = node.getValue();
            for (int level = 0; level < levels.size(); level++) {
                for (var step : levels.get(level).steps()) {
                    validate(node.getKey(), level + 1, step);
                }
            }
        }
        if (tests != Tests.NONE && problems.isEmpty()) {
            for (var candidate : candidates) {
                test(candidate, tests == Tests.REQUIRED ? problems : warnings);
            }
        }
    }

    FenceChange result(boolean staged, String revision, List<String> difference) {
        return new FenceChange(staged, revision, difference, List.copyOf(problems), List.copyOf(warnings), results);
    }

    /** Reports the nodes that would lose their last device while they run services. */
    void checkServiceHosts(String active, String staged, Function<String, List<String>> services, Tests tests) {
        try {
            var next = FenceConfig.parse(staged, Staging.PATH).nodes();
            for (var node : FenceConfig.parse(active, FenceFile.PATH).nodes().keySet()) {
                var running = next.containsKey(node) ? List.<String>of() : services.apply(node);
                if (!running.isEmpty()) {
                    (tests == Tests.REQUIRED ? problems : warnings)
                            .add(node + " would lose its last fence device, but may be running HA services ("
                                    + String.join(", ", running)
                                    + "); move them first, or use --force if the node has a watchdog");
                }
            }
        } catch (FenceConfigException _) {
            // An invalid staged file is reported by run. An invalid active file has no devices to lose.
        }
    }

    /** Reports the agents that other nodes may lack. Call it after {@link #run}. */
    void checkAgents(AgentCoverage coverage) {
        candidates.stream()
                .map(candidate -> candidate.step().agent())
                .distinct()
                .forEach(agent -> coverage.warning(agent).ifPresent(warnings::add));
    }

    private void warnOfNodesWithoutDevice(FenceConfig next) {
        names.all().stream()
                .filter(node -> !next.nodes().containsKey(node))
                .forEach(node -> warnings.add(node + " has no fence device after this change"));
    }

    private void validate(String node, int level, Step step) throws InterruptedException {
        try {
            names.id(node);
        } catch (FenceRefusedException e) {
            problems.add(at(step.connectLine()) + e.getMessage());
        }
        if (step.parameters().containsValue(ConfigText.MASK)) {
            problems.add(at(step) + "device " + step.device() + " has the masked value " + ConfigText.MASK
                    + "; write the real value");
        }
        try {
            var call = devices.prepare(step);
            warnOfSharedTarget(node, step);
            candidates.add(new Candidate(node, level, step, call));
            if (!call.traits().supports(AgentAction.STATUS)) {
                if (!call.agent().missing().isEmpty()) {
                    problems.add(call.agent().missing());
                }
                warnings.add(at(step.deviceLine()) + "device " + step.device() + " cannot be tested, because "
                        + step.agent() + " has no status query");
            }
        } catch (FenceRefusedException e) {
            problems.add(at(step) + e.getMessage());
        }
    }

    private void warnOfSharedTarget(String node, Step step) {
        for (var other : candidates) {
            if (!other.node().equals(node)
                    && other.step().agent().equals(step.agent())
                    && other.step().parameters().equals(step.parameters())) {
                warnings.add(at(step.connectLine()) + "the devices of " + other.node() + " and " + node
                        + " have the same agent and parameters, so one may switch the wrong machine;"
                        + " give each its own address or plug");
            }
        }
    }

    private void test(Candidate candidate, Set<String> failures) throws InterruptedException {
        var step = candidate.step();
        var look = devices.probe(candidate.node(), candidate.call());
        results.add(new FencePath(candidate.node(), candidate.level(), step.device(), step.agent(), Optional.of(look)));
        if (!look.problem().isEmpty()) {
            failures.add(at(step) + "device " + step.device() + " failed the status test for " + candidate.node() + ": "
                    + look.problem() + ". Check its parameters on these lines" + loginHint(candidate));
        }
    }

    /** Returns what else to check for a device with a login; empty for one without, such as a disk. */
    private String loginHint(Candidate candidate) throws InterruptedException {
        var step = candidate.step();
        if (devices.agents().declarations(step.agent(), devices.timeout()).stream()
                .allMatch(declaration -> declaration.passwordParameter().isEmpty())) {
            return "";
        }
        return ", and its password, which may be in " + FenceFile.passwordPath(step.device())
                + (candidate.node().equals(self) ? ". A node often cannot reach its own BMC; try another node" : "");
    }

    private static String at(int line) {
        return Staging.PATH + ": line " + line + ": ";
    }

    private static String at(Step step) {
        return Staging.PATH + ": lines " + step.deviceLine() + " and " + step.connectLine() + ": ";
    }
}
