package org.quorate.ha.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.access.UserConfig;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePath.Power;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.ha.control.Ports;
import org.quorate.threads.Supervised;

/**
 * Connects the HA logic to the fencing service, which may be replaced at any time. Each attempt runs on a virtual thread. Thread safe.
 */
final class FenceDevices implements Ports.Devices {
    private static final String USER = UserConfig.AUTOMATIC;

    /** A device that does not report the power state within this time does not delay the fencing. */
    private static final long STATUS_SECONDS = 5;

    private static final String TYPE = "fencing";

    private final Providers<Fencing> services = new Providers<>(TYPE);

    /**
     * The most recent service. Its queries and {@link Fencing#selfFenced} need no lock and no agent, so they still work after its bundle has
     * stopped.
     */
    private volatile @Nullable Fencing reader;

    private final BooleanSupplier hasConfiguration;

    /** @param hasConfiguration whether {@code fence.cfg} exists */
    FenceDevices(BooleanSupplier hasConfiguration) {
        this.hasConfiguration = hasConfiguration;
    }

    void add(Fencing fencing) {
        services.add(fencing, fencing, Map.of(TYPE, TYPE));
        reader = fencing;
    }

    void remove(Fencing fencing) {
        services.remove(fencing);
        services.of(TYPE).ifPresent(other -> reader = other);
    }

    void close() {
        services.close();
    }

    @Override
    public boolean hasProofs() {
        return reader != null;
    }

    @Override
    public void begin(String node, boolean reboot, Consumer<String> done) {
        Thread.ofVirtual().name("quorate-ha-fence").start(Supervised.logged(() -> done.accept(attempt(node, reboot))));
    }

    @Override
    public void confirmPowerLoss(String node, Runnable done) {
        Thread.ofVirtual().name("quorate-ha-power").start(Supervised.logged(() -> {
            try {
                var fencing = services.of(TYPE);
                if (fencing.isPresent() && nodes().contains(node)) {
                    fencing.get().confirmPowerLoss(node, USER);
                }
            } catch (FenceRefusedException | InterruptedException _) {
                // Fencing reports the reason, if it persists until the delay has elapsed.
            } finally {
                done.run();
            }
        }));
    }

    /** Repeats an attempt at once if it failed while the fencing service was replaced. */
    private String attempt(String node, boolean reboot) {
        try {
            var fencing = services.await(TYPE).orElse(null);
            while (fencing != null) {
                var problem = attempt(fencing, node, reboot);
                var successor =
                        problem.isEmpty() ? fencing : services.await(TYPE).orElse(fencing);
                if (successor == fencing) {
                    return problem;
                }
                fencing = successor;
            }
            return "the fencing service is not running on the HA master; start the bundle org.quorate.fence there";
        } catch (InterruptedException e) {
            return "fencing failed: " + e;
        }
    }

    private static String attempt(Fencing fencing, String node, boolean reboot) {
        try {
            var action = reboot && !isOffSoon(fencing, node) ? FenceAction.REBOOT : FenceAction.OFF;
            return switch (fencing.fence(new FenceRequest(node, action, USER, false))) {
                case FenceOutcome.Confirmed _ -> "";
                case FenceOutcome.Unknown(var reason) -> reason;
            };
        } catch (FenceRefusedException e) {
            return String.valueOf(e.getMessage());
        } catch (InterruptedException | RuntimeException | Error e) {
            return "fencing failed: " + e; // and is tried again
        }
    }

    /** A machine that is already off stays off, because a technician may be working on it. */
    private static boolean isOffSoon(Fencing fencing, String node) {
        var off = new CompletableFuture<Boolean>();
        Thread.ofVirtual().name("quorate-ha-look").start(() -> off.complete(isOff(fencing, node)));
        return off.completeOnTimeout(false, STATUS_SECONDS, TimeUnit.SECONDS).join();
    }

    private static boolean isOff(Fencing fencing, String node) {
        try {
            // One device is enough: the outlet of a machine that was shut down is still on.
            return fencing.check(Set.of(node)).stream()
                    .flatMap(path -> path.look().stream())
                    .anyMatch(
                            look -> look.power() == Power.OFF && look.problem().isEmpty());
        } catch (FenceRefusedException | InterruptedException e) {
            return false; // the attempt to fence reports the reason
        }
    }

    @Override
    public Set<String> nodes() {
        return paths().orElse(List.of()).stream().map(FencePath::node).collect(Collectors.toSet());
    }

    @Override
    public Set<String> failing() {
        var levels = paths().orElse(List.of()).stream()
                .collect(Collectors.groupingBy(FencePath::node, Collectors.groupingBy(FencePath::level)));
        levels.values()
                .removeIf(node ->
                        node.values().stream().anyMatch(level -> level.stream().noneMatch(FenceDevices::hasFailed)));
        return levels.keySet();
    }

    private static boolean hasFailed(FencePath path) {
        return path.look().filter(look -> !look.problem().isEmpty()).isPresent();
    }

    @Override
    public boolean areNodesKnown() {
        return paths().isPresent() || !hasConfiguration.getAsBoolean();
    }

    private Optional<List<FencePath>> paths() {
        var fencing = reader;
        try {
            return fencing == null ? Optional.empty() : Optional.of(fencing.paths());
        } catch (FenceRefusedException _) {
            return Optional.empty(); // an attempt to fence reports the error
        }
    }

    @Override
    public String unfencing() {
        var fencing = reader;
        return fencing == null ? "" : fencing.unfencing();
    }

    @Override
    public Optional<Ports.Proof> proof(String node) {
        var fencing = reader;
        if (fencing == null) {
            return Optional.empty();
        }
        return fencing.proofs().stream()
                .filter(proof -> proof.node().equals(node) && proof.action() != FenceAction.ON)
                .map(proof -> new Ports.Proof(proof.by(), proof.version(), proof.evidence() == FenceEvidence.WATCHDOG))
                .findFirst();
    }

    @Override
    public void selfFenced(String node, long version) throws InterruptedException {
        var fencing = reader;
        if (fencing == null) {
            return; // the next poll tries again
        }
        try {
            fencing.selfFenced(node, USER, version);
        } catch (FenceRefusedException _) {
            return; // it has just rejoined
        }
    }
}
