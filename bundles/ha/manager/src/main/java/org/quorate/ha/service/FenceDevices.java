package org.quorate.ha.service;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePath.Power;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.ha.control.Ports;

/** Connects the HA logic to the fencing service; each attempt runs on a virtual thread. */
record FenceDevices(Fencing fencing) implements Ports.Devices {
    private static final String USER = "root@pam";

    /** A device that does not report the power state within this time does not delay the fencing. */
    private static final long STATUS_SECONDS = 5;

    @Override
    public void begin(String node, boolean reboot, Consumer<String> done) {
        Thread.ofVirtual().name("quorate-ha-fence").start(() -> done.accept(attempt(node, reboot)));
    }

    private String attempt(String node, boolean reboot) {
        try {
            var action = reboot && !isOffSoon(node) ? FenceAction.REBOOT : FenceAction.OFF;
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
    private boolean isOffSoon(String node) {
        var off = new CompletableFuture<Boolean>();
        Thread.ofVirtual().name("quorate-ha-look").start(() -> off.complete(isOff(node)));
        return off.completeOnTimeout(false, STATUS_SECONDS, TimeUnit.SECONDS).join();
    }

    private boolean isOff(String node) {
        try {
            return fencing.check(Set.of(node)).stream()
                    .map(FencePath::look)
                    .allMatch(look ->
                            look.filter(last -> last.power() == Power.OFF).isPresent());
        } catch (FenceRefusedException | InterruptedException e) {
            return false; // the attempt to fence reports the reason
        }
    }

    @Override
    public Set<String> nodes() {
        try {
            return fencing.paths().stream().map(FencePath::node).collect(Collectors.toSet());
        } catch (FenceRefusedException _) {
            return Set.of(); // none that can be used
        }
    }

    @Override
    public Optional<Ports.Proof> proof(String node) {
        return fencing.proofs().stream()
                .filter(proof -> proof.node().equals(node) && proof.action() != FenceAction.ON)
                .map(proof -> new Ports.Proof(proof.by(), proof.version()))
                .findFirst();
    }

    @Override
    public void selfFenced(String node, long version) throws InterruptedException {
        try {
            fencing.selfFenced(node, USER, version);
        } catch (FenceRefusedException _) {
            return; // it has just rejoined
        }
    }
}
