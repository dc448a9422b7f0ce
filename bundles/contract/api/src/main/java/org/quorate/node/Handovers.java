package org.quorate.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Keeps a component's open resources for its successor during a bundle update or settings change, like systemd's file
 * descriptor store. Nothing is kept after the node exits. Registered as a service; thread safe.
 */
@ProviderType
public interface Handovers {
    /**
     * Holds the resources that are handed over.
     *
     * @param state objects of JDK types and types of this API only, because the successor has its own class loader
     * @param release closes the resources; must finish quickly and can run on any thread. Its bundle may already be
     *     uninstalled, so it must not load any further class from that bundle.
     */
    record Handover(List<?> state, Runnable release) {}

    /**
     * Stores a handover until the successor takes it. The handover is released when the timeout expires or another one
     * is stored under the same name. If the node is stopping, it is released before this method returns.
     *
     * @param name the name that the successor asks for, such as the component's PID
     */
    void leave(String name, Handover handover, Duration timeout);

    /**
     * Removes and returns a stored handover, which the caller must use or release. If the result is empty, any earlier
     * handover has been released.
     */
    Optional<Handover> take(String name);
}
