package org.quorate.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Keeps what a component has open for the one that follows it, while its bundle is updated or its settings change; as systemd's file
 * descriptor store does for services. Nothing is kept beyond the end of the node. A service; thread safe.
 */
@ProviderType
public interface Handovers {
    /**
     * What is handed over.
     *
     * @param state of types of the JDK and of this API only: the successor has classes of its own
     * @param release closes what is open, within moments and on any thread. Its bundle may be gone by then, so it must use no class of
     *     it for the first time
     */
    record Handover(List<?> state, Runnable release) {}

    /**
     * Keeps it until it is taken. It is released when the patience is over or another one is left under its name; if the node is
     * stopping, before this returns.
     *
     * @param name by which the successor asks, such as the component's PID
     */
    void leave(String name, Handover handover, Duration patience);

    /** What was left, which the caller now has to use or release. If empty, whatever was left has been released. */
    Optional<Handover> take(String name);
}
