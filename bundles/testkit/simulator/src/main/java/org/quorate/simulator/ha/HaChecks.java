package org.quorate.simulator.ha;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceState;
import org.quorate.ha.control.HaStore.TextFile;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.invariant.Violation;

/** Checks the invariants against what really runs on the machines, and keeps the first violation. */
final class HaChecks {
    /** One node may reboot another, and be rebooted in return; a third reboot in that chain is a loop. */
    private static final int MAX_CHAIN = 2;

    /** For this long, HA takes an empty file for one that is being written. */
    private static final long EDIT_MILLIS = 2000;

    private final RingWorld world;
    private final Map<HaInvariant, Long> counts = new EnumMap<>(HaInvariant.class);
    private Optional<HaOutcome.Failure> failure = Optional.empty();
    private final Map<NodeProcess, Long> rulesEmptySince = new HashMap<>();
    private boolean rulesErased;
    private final Map<Long, Integer> formedSeconds = new HashMap<>();

    HaChecks(RingWorld world) {
        this.world = world;
    }

    private void check(HaInvariant invariant, boolean holds, Supplier<String> text) {
        counts.merge(invariant, 1L, Long::sum);
        if (!holds && failure.isEmpty()) {
            failure = Optional.of(new HaOutcome.Failure(invariant, world.now() / 1e3, text.get()));
        }
    }

    void run(Runnable event) {
        try {
            event.run();
            check(HaInvariant.NO_DEFECT, true, () -> "");
        } catch (Violation e) {
            var cause = e.failure();
            if (cause.invariant() == Invariant.PROGRESS) {
                progress(false, cause::text);
            } else {
                check(HaInvariant.CLUSTER, false, () -> cause.invariant() + ": " + cause.text());
            }
        } catch (RuntimeException | AssertionError e) {
            check(HaInvariant.NO_DEFECT, false, () -> e + " at " + e.getStackTrace()[0]);
        }
    }

    void progress(boolean holds, Supplier<String> text) {
        check(HaInvariant.PROGRESS, holds, text);
    }

    void pluginFailed(String text) {
        check(HaInvariant.NO_DEFECT, false, () -> text);
    }

    /** Notes the rules that a poll finds. If an editor's second write is lost, the empty file becomes the valid one. */
    void reads(NodeProcess process, TextFile rules) {
        if (rules.equals(TextFile.ABSENT) || !rules.text().isEmpty()) {
            rulesEmptySince.remove(process);
        } else {
            rulesErased |= world.now() - rulesEmptySince.computeIfAbsent(process, _ -> world.now()) >= EDIT_MILLIS;
        }
    }

    void started(Machine machine, String service) {
        var hosts = world.machines.stream()
                .filter(each -> each.services.containsKey(service))
                .toList();
        if (hosts.size() > 1 && world.takeovers.excuses(hosts)) {
            world.note("KNOWN LIMIT: " + service + " runs on " + hosts
                    + ", which could neither reach nor fence each other");
        } else {
            check(HaInvariant.ONE_NODE, hosts.size() == 1, () -> service + " runs on " + hosts);
        }
        if (service.equals(RingWorld.RESTRICTED) && !rulesErased) {
            check(
                    HaInvariant.STRICT_RULES,
                    machine.id < world.machines.size(),
                    () -> service + " was started on " + machine);
        }
    }

    /** Checks that the {@code onboot} guest does not start from a copy that lacks its move to a node which is neither here nor fenced. */
    void startsOnboot(Machine machine) {
        var owner = world.takeovers
                .ownerOfOnbootGuest()
                .filter(other -> !world.node(machine).members().contains(other.id));
        check(
                HaInvariant.CURRENT_COPY,
                owner.isEmpty() || world.takeovers.excuses(List.of(machine, owner.orElseThrow())),
                () -> machine + " starts " + OnbootGuest.ID + ", which has moved to " + owner.orElseThrow());
    }

    /** Notes that HA starts a service, as opposed to a migration that resumes a guest. */
    void starts(Machine machine, String service) {
        if (world.plan.layout().hasWatchdogs() && !machine.isSeparated()) {
            check(
                    HaInvariant.GUARDED_START,
                    machine.isGuarded(),
                    () -> service + " was started on " + machine + " without a watchdog");
        }
    }

    /** Notes a ring. A majority that confirms it uses the copy, even if it changes no file. */
    void formed(Machine machine) {
        var node = world.node(machine);
        formedSeconds.putIfAbsent(node.ring().sequence(), node.clock().seconds(world.nanos()));
    }

    /** Checks that a member's copy does not win if it was last used before the record that this member was fenced. */
    void replaced(Machine machine, Tree before, Tree after) {
        var author = world.machines.get(Math.max(1, after.root().writer()) - 1);
        var record = before.find(ClusterFiles.PROOFS + author.name);
        boolean undone = record != null
                && record.mtimeSeconds() > after.root().mtimeSeconds() + 1
                && record.version()
                        > Optional.ofNullable(after.find(record.path()))
                                .map(Entry::version)
                                .orElse(0L)
                && world.provesPowerOff(record)
                && world.node(machine).members().contains(author.id)
                && !world.cluster.judge().majorityWasOutdated()
                && formedSeconds.getOrDefault(Tree.ring(after.version()), 0) < record.mtimeSeconds();
        check(
                HaInvariant.NEWER_COPY_WINS,
                !undone,
                () -> machine + " adopts the copy of " + author + ", which it has fenced since");
    }

    void stopKeepsFailing(Machine machine, String service, HaStatus status) {
        boolean shown = status.services().stream()
                .anyMatch(each -> each.id().equals(service)
                        && (each.state() == ServiceState.ERROR
                                        && !each.problem().isEmpty()
                                || each.state() == ServiceState.FENCE
                                || each.state() == ServiceState.FREEZE));
        check(HaInvariant.FAILED_STOP_IS_SHOWN, shown, () -> machine + " cannot stop " + service + ": " + status);
    }

    void rebooted(Machine machine, Machine by) {
        machine.rebootChain = by.rebootChain + 1;
        check(HaInvariant.NO_FENCE_LOOP, machine.rebootChain <= MAX_CHAIN, () -> by + " reboots " + machine + " again");
    }

    boolean allServicesRun() {
        return world.services.stream()
                .allMatch(service -> world.machines.stream()
                        .anyMatch(machine -> machine.services.get(service) == Machine.Extent.WHOLE));
    }

    void recovered() {
        check(
                HaInvariant.RECOVERY,
                allServicesRun(),
                () -> "not all services run: "
                        + world.machines
                                .getFirst()
                                .process()
                                .map(process -> process.store.plan().services()));
    }

    Optional<HaOutcome.Failure> failure() {
        return failure;
    }

    Map<HaInvariant, Long> counts() {
        var all = new EnumMap<>(counts);
        all.put(
                HaInvariant.CLUSTER,
                world.cluster.judge().checks().values().stream()
                        .mapToLong(Long::longValue)
                        .sum());
        return Map.copyOf(all);
    }
}
