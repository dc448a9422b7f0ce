package org.quorate.ha.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.quorate.ha.HaEditor;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Place;
import org.quorate.tree.TreeException;

/**
 * Removes a service without stopping it. A node stops a removed service only under its claim, so the service is first ignored, then
 * loses its claims, and is removed last. That also works with nodes of release 0.1.0.
 */
record Release(HaFiles files, HaEditor editor) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final long POLL_MILLIS = 100;

    void run(String service) throws HaRefusedException, InterruptedException {
        editor.update(HaFile.RESOURCES, service, Map.of("state", "ignored"), Optional.empty());
        try {
            awaitIgnored(service);
            files.catchUp();
            for (var claim : files.claims().getOrDefault(service, List.of())) {
                files.release(service, new Place(claim.node(), claim.boot()));
            }
            editor.remove(HaFile.RESOURCES, service);
        } catch (TreeException | HaRefusedException e) {
            throw new HaRefusedException(
                    service + " is now ignored, but was not removed; repeat the command: " + e.getMessage());
        }
    }

    private void awaitIgnored(String service) throws HaRefusedException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!isIgnored(service)) {
            if (System.nanoTime() - deadline >= 0) {
                throw new HaRefusedException("the HA master has not responded within " + TIMEOUT.toSeconds() + " s");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean isIgnored(String service) {
        var plan = files.plan();
        var assignment = plan.services().get(service);
        return assignment != null
                && (assignment.state() == ServiceState.IGNORED
                        || plan.isDisarmed() && assignment.state() == ServiceState.FREEZE);
    }
}
