package org.quorate.ha.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginFaultException;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.service.GuardedRuntime.Problem;

/**
 * Validates the runtime options of services. A command with invalid options is refused, unless the runtime only warns. Those in
 * the file are only reported, so that a stricter runtime does not stop a running service.
 */
final class OptionCheck {
    private final Runtimes runtimes;
    private final BooleanSupplier hasWatchdog;
    private final Consumer<String> log;

    /** By service. */
    private volatile Map<String, String> problems = Map.of();

    // Of the thread that calls poll.

    private @Nullable Input previous;
    private @Nullable Input checked;

    /** The services of the last check that had no problem. They are checked again only if they or the runtimes change. */
    private Set<ResourceConfig> valid = Set.of();

    private record Input(String text, long runtimes) {}

    OptionCheck(Runtimes runtimes, Consumer<String> log) {
        this(runtimes, () -> false, log);
    }

    OptionCheck(Runtimes runtimes, BooleanSupplier hasWatchdog, Consumer<String> log) {
        this.hasWatchdog = hasWatchdog;
        this.runtimes = runtimes;
        this.log = log;
    }

    /** Refuses a change that adds a problem. An invalid service can thus be stopped, or repaired step by step. */
    void checkChange(@Nullable ResourceConfig before, ResourceConfig after) throws HaRefusedException {
        boolean activated = before != null
                && before.requested() == RequestedState.IGNORED
                && before.options().isEmpty();
        if (before != null && before.options().equals(after.options()) && !activated) {
            return;
        }
        try {
            var added = new ArrayList<>(refusals(after));
            if (before != null && !added.isEmpty()) {
                added.removeAll(refusals(before));
            }
            if (!added.isEmpty()) {
                throw new HaRefusedException(
                        after.id() + ": " + added.stream().map(Problem::message).collect(Collectors.joining("; ")));
            }
        } catch (PluginFaultException e) {
            if (!runtimes.warnsOnly(after.type())) {
                throw new HaRefusedException(after.id() + ": the options cannot be checked: " + e.getMessage());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new HaRefusedException(after.id() + " was not changed, because the command was interrupted");
        }
    }

    private List<Problem> refusals(ResourceConfig service) throws PluginFaultException, InterruptedException {
        var invalid = runtimes.validate(service);
        if (!invalid.isEmpty()) {
            return runtimes.warnsOnly(service.type()) ? List.of() : invalid;
        }
        return runtimes.inspect(service).stream()
                .filter(problem -> problem.refuse())
                .map(problem -> new Problem(problem.option(), problem.message()))
                .toList();
    }

    private List<Problem> problems(ResourceConfig service) throws PluginFaultException, InterruptedException {
        var found = new ArrayList<>(runtimes.validate(service));
        if (found.isEmpty()) {
            runtimes.inspect(service).forEach(problem -> found.add(new Problem(problem.option(), problem.message())));
            if (hasWatchdog.getAsBoolean()) {
                runtimes.watchdogConflict(service).ifPresent(message -> found.add(new Problem("", message)));
            }
        }
        return found;
    }

    /** Checks the file once it has the same text in two calls, so that a half-written file is not reported. May block. */
    void poll(String text) {
        var input = new Input(text, runtimes.changes());
        boolean stable = input.equals(previous);
        previous = input;
        if (!stable || input.equals(checked)) {
            return;
        }
        if (checked != null && checked.runtimes() != input.runtimes()) {
            valid = Set.of();
        }
        checked = input;
        try {
            var found = check(text);
            found.forEach((service, problem) -> {
                if (!problem.equals(problems.get(service))) {
                    log.accept(service + ": " + problem);
                }
            });
            problems = found;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<String, String> check(String text) throws InterruptedException {
        var found = new TreeMap<String, String>();
        var faults = new HashMap<String, Problem>(); // by type; a runtime that blocks is called only once
        var sections = ResourcesFile.sections(text);
        var stillValid = new HashSet<ResourceConfig>();
        for (var service : ResourcesFile.parse(text).values()) {
            if (!service.error().isEmpty()) {
                continue; // its options may be incomplete
            }
            List<Problem> invalid;
            try {
                var fault = faults.get(service.type());
                invalid = valid.contains(service) ? List.of() : fault == null ? problems(service) : List.of(fault);
            } catch (PluginFaultException e) {
                invalid = List.of(new Problem("", "the options cannot be checked: " + e.getMessage()));
                faults.put(service.type(), invalid.getFirst());
            }
            if (invalid.isEmpty()) {
                stillValid.add(service);
            }
            var section = sections.get(service.id());
            if (section != null && !invalid.isEmpty()) {
                found.put(
                        service.id(),
                        invalid.stream()
                                .map(problem -> "line " + section.lineOf(problem.key()) + ": " + problem.message())
                                .collect(Collectors.joining("; ", ResourcesFile.PATH + ": ", "")));
            }
        }
        valid = stillValid;
        return found;
    }

    /** A node waits for a missing plugin before it reports, so the plan does not name this cause at first. */
    private String missingPlugin(HaService service) {
        var problem = Runtimes.noPlugin(service.id());
        return service.state() == ServiceState.RECOVERY
                        && runtimes.isMissing(service.id())
                        && !service.problem().contains(problem)
                ? problem
                : "";
    }

    /** Adds the problems in the file to those of the services. */
    HaStatus annotate(HaStatus status) {
        var known = problems;
        var services = status.services().stream()
                .map(service -> service.state() != ServiceState.RECOVERY && !known.containsKey(service.id())
                        ? service
                        : new HaService(
                                service.id(),
                                service.state(),
                                service.node(),
                                service.requested(),
                                Stream.of(
                                                missingPlugin(service),
                                                service.problem(),
                                                known.getOrDefault(service.id(), ""))
                                        .filter(text -> !text.isEmpty())
                                        .collect(Collectors.joining("; "))))
                .toList();
        return new HaStatus(status.master(), status.nodes(), services, status.problem());
    }
}
