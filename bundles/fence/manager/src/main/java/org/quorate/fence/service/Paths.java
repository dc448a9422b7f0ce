package org.quorate.fence.service;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePath.Look;
import org.quorate.fence.FencePath.Power;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;

/** The devices of each node, and their last known state. A probe changes no power state. */
final class Paths {
    private final FenceFile file;
    private final Devices devices;
    private final KnownNames names;
    private final ProbeResults probes;
    private final Supplier<List<FenceProof>> proofs;
    private final BiConsumer<Level, String> listener;

    private long checkedVersion = FenceFile.MISSING;
    private List<String> checkedNodes = List.of();
    private List<String> members = List.of();
    private long checkedNanos;

    Paths(Devices devices, KnownNames names, Supplier<List<FenceProof>> proofs, BiConsumer<Level, String> listener) {
        this.file = devices.file();
        this.devices = devices;
        this.names = names;
        this.proofs = proofs;
        this.probes = new ProbeResults(listener);
        this.listener = listener;
    }

    List<FencePath> all() throws FenceRefusedException {
        var paths = new ArrayList<FencePath>();
        var actions = proofs.get();
        file.nodes().forEach((node, levels) -> {
            for (int level = 0; level < levels.size(); level++) {
                for (var step : levels.get(level).steps()) {
                    var look = unknownNode(node, step)
                            .or(() -> probes.last(node, step.device())
                                    .map(probe ->
                                            devices.withRecord(node, step, afterActions(probe, node, step, actions)))
                                    .filter(last -> !isContradicted(last, node, actions)));
                    paths.add(new FencePath(node, level + 1, step.device(), step.agent(), look));
                }
            }
        });
        return paths;
    }

    /** Reports a connection to a node that is not in the cluster. A node can be removed at any time after a probe. */
    private Optional<Look> unknownNode(String node, Step step) {
        try {
            names.id(node);
            return Optional.empty();
        } catch (FenceRefusedException e) {
            return Optional.of(Devices.unknown(
                    e.getMessage() + "; correct or remove line " + step.connectLine() + " of " + FenceFile.PATH));
        }
    }

    /** Replaces a successful probe with the state that the device confirmed in a later action, on any node. */
    private static Look afterActions(Look probe, String node, Step step, List<FenceProof> actions) {
        if (probe.power() == Power.UNKNOWN || !probe.problem().isEmpty()) {
            return probe;
        }
        return actions.stream()
                .filter(proof -> proof.node().equals(node) && proof.devices().contains(step.device()))
                .filter(proof -> proof.time().isAfter(probe.time()))
                // The record of a power cycle does not say whether the power came back.
                .filter(proof -> proof.action() != FenceAction.REBOOT || proof.evidence() == FenceEvidence.FABRIC)
                .findFirst()
                .map(proof -> new Look(proof.time(), proof.action() == FenceAction.ON ? Power.ON : Power.OFF, ""))
                .orElse(probe);
    }

    /** Returns whether an operator has confirmed that the node is off since a device reported it as on. */
    private static boolean isContradicted(Look look, String node, List<FenceProof> actions) {
        return look.power() == Power.ON
                && actions.stream()
                        .anyMatch(proof -> proof.node().equals(node)
                                && proof.evidence() == FenceEvidence.OPERATOR
                                && proof.time().isAfter(look.time()));
    }

    /** Of these nodes, or of all if none is named. */
    List<FencePath> check(Set<String> wanted) throws FenceRefusedException, InterruptedException {
        for (var node : wanted) {
            file.levels(node);
        }
        for (var node : file.nodes().entrySet()) {
            if (wanted.isEmpty() || wanted.contains(node.getKey())) {
                for (var level : node.getValue()) {
                    for (var step : level.steps()) {
                        look(node.getKey(), step);
                    }
                }
            }
        }
        return all().stream()
                .filter(path -> wanted.isEmpty() || wanted.contains(path.node()))
                .toList();
    }

    private void look(String node, Step step) throws InterruptedException {
        try {
            names.id(node);
            probes.put(node, step.device(), devices.check(node, step, devices.prepare(step)));
        } catch (FenceRefusedException e) {
            probes.put(node, step.device(), Devices.unknown(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Probes all devices after a change of the file or the node list, and after the interval. Otherwise probes the nodes that have
     * rejoined, whose devices may still be listed as off. Called by one thread.
     */
    void checkIfDue(long intervalNanos) {
        long version = file.version();
        long now = System.nanoTime();
        var nodes = names.all();
        var before = members;
        members = nodes.stream().filter(devices.member()).toList();
        boolean due = version != checkedVersion
                || (version != FenceFile.MISSING
                        && (!nodes.equals(checkedNodes) || now - checkedNanos >= intervalNanos));
        try {
            if (due) {
                checkedVersion = version;
                checkedNodes = nodes;
                checkedNanos = now;
                check(Set.of());
            } else {
                for (var node : members) {
                    if (!before.contains(node) && isListedAsOff(node)) {
                        check(Set.of(node));
                    }
                }
            }
        } catch (FenceRefusedException e) {
            listener.accept(Level.ERROR, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the service is stopping
        }
    }

    /** Repeats the probes whose agent has since appeared, been replaced or disappeared. */
    void checkChangedAgents() {
        var changed = devices.agents().takeChanged();
        if (changed.isEmpty()) {
            return;
        }
        try {
            for (var node : file.nodes().entrySet()) {
                for (var step : node.getValue().stream()
                        .flatMap(level -> level.steps().stream())
                        .toList()) {
                    if (changed.contains(step.agent())
                            && probes.last(node.getKey(), step.device()).isPresent()) {
                        look(node.getKey(), step);
                    }
                }
            }
        } catch (FenceRefusedException _) {
            // Reported when the file changed.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the service is stopping
        }
    }

    private boolean isListedAsOff(String node) {
        try {
            return all().stream()
                    .filter(path -> path.node().equals(node))
                    .anyMatch(path ->
                            path.look().map(look -> look.power() == Power.OFF).orElse(true));
        } catch (FenceRefusedException _) {
            return false; // reported when the file changed
        }
    }
}
