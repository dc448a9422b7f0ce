package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Restores this node's access to storage or network, once for each boot of the machine. A node that was fenced since it booted is not
 * unfenced, because its old services may still be running and would write to the storage again.
 */
final class Unfencing {
    /** Has a file for each node, with the boot ID and a hash of the devices that it was unfenced on. */
    static final String FOLDER = "ha/unfenced";

    private final ClusterTree tree;
    private final Devices devices;
    private final ProofFiles proofs;
    private final String self;
    private final String boot;
    private final BiConsumer<Level, String> listener;

    /**
     * The result of {@link #run}.
     *
     * @param required whether a device is known to require unfencing
     * @param complete false if an agent could not be asked whether it requires unfencing
     * @param obstacle why the node must not start services; empty if it may
     */
    record Result(boolean required, boolean complete, String obstacle) {}

    Unfencing(ClusterTree tree, Devices devices, String self, String boot, BiConsumer<Level, String> listener) {
        this.tree = tree;
        this.devices = devices;
        this.proofs = new ProofFiles(tree);
        this.self = self;
        this.boot = boot;
        this.listener = listener;
    }

    /** Returns a value that changes whenever the result of {@link #run} may change. Does not block. */
    List<Long> inputs() {
        return List.of(devices.file().version(), version(ProofFiles.FOLDER + "/" + self));
    }

    /** Returns this node's devices, except those with {@code unfence=0}. Does not block. */
    List<Step> candidates() {
        try {
            return devices.file().nodes().getOrDefault(self, List.of()).stream()
                    .flatMap(level -> level.steps().stream())
                    .filter(step -> step.unfence().orElse(true))
                    .toList();
        } catch (FenceRefusedException _) {
            return List.of(); // an invalid file disables all devices, and is reported elsewhere
        }
    }

    /** Unfences this node if that is due. Waits for the devices. */
    Result run() throws InterruptedException {
        var steps = new ArrayList<Step>();
        boolean complete = true;
        for (var step : candidates()) {
            try {
                if (step.unfence().isPresent() || devices.prepare(step).traits().unfencesAtStart()) {
                    steps.add(step);
                }
            } catch (FenceRefusedException _) {
                complete = false; // the probes report the device
            }
        }
        if (steps.isEmpty()) {
            return new Result(false, complete, "");
        }
        try {
            unfence(steps);
            return new Result(true, complete, "");
        } catch (FenceRefusedException | TreeException e) {
            return new Result(true, complete, self + " is not unfenced: " + e.getMessage());
        }
    }

    /** Holds the lock that another node holds while it fences this one. */
    private void unfence(List<Step> steps) throws FenceRefusedException, TreeException, InterruptedException {
        try (var lock = tree.lock("fence-" + self, devices.timeout())) {
            ClusterTree.await(tree.sync());
            var marker = FOLDER + "/" + self;
            var record = boot + " " + hash(steps) + "\n";
            var before = tree.has(marker) ? new String(tree.content(marker), UTF_8) : "";
            var fenced = fencedBy(before, version(marker));
            if (fenced.isPresent() && (fenced.get() == FenceEvidence.FABRIC || !before.equals(record))) {
                throw new FenceRefusedException("it was fenced, and its old services may still be running; "
                        + (before.isEmpty() ? "if they are not," : "restart the machine, or stop them and")
                        + " run 'quorate fence on " + self + "' on it");
            }
            if (before.equals(record)) {
                return;
            }
            for (var step : steps) {
                switchOn(step, lock::refresh);
            }
            tree.makeFolders(FOLDER);
            ClusterTree.await(tree.put(marker, record.getBytes(UTF_8)));
            var names = steps.stream().map(Step::device).toList();
            listener.accept(Level.INFO, self + " unfenced itself by " + String.join(" and ", names));
        }
    }

    private void switchOn(Step step, Runnable refreshLock) throws FenceRefusedException, InterruptedException {
        Attempt.Preparation level = available -> devices.prepare(List.of(step), available);
        var result = new Attempt(List.of(level), devices.timeout(), refreshLock, () -> {}).run(FenceAction.ON, _ -> {});
        if (result.calls().isEmpty()) {
            throw new FenceRefusedException(result.text()
                    + "; repair the device. If the node needs no unfencing (SBD always does), add unfence=0 to line "
                    + step.connectLine() + " of " + FenceFile.PATH);
        }
    }

    /** Returns how this node was fenced, unless it is known to have booted or been switched on since. */
    private Optional<FenceEvidence> fencedBy(String marker, long markerVersion) {
        return proofs.read().stream()
                .filter(proof -> proof.node().equals(self) && proof.action() != FenceAction.ON)
                .filter(proof -> marker.isEmpty()
                        ? proof.evidence() == FenceEvidence.FABRIC
                        : marker.startsWith(boot + " ") && proof.version() >= markerVersion)
                .map(FenceProof::evidence)
                .findFirst();
    }

    /** Changes with the devices, so that a new disk is registered without a restart. */
    private static String hash(List<Step> steps) {
        var text = steps.stream()
                .map(step -> step.device() + step.agent() + new TreeMap<>(step.parameters()))
                .toList();
        return Integer.toHexString(text.toString().hashCode());
    }

    private long version(String path) {
        try {
            return tree.entry(path).version();
        } catch (TreeException _) {
            return FenceFile.MISSING;
        }
    }
}
