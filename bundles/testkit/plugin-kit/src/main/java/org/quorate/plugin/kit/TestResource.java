package org.quorate.plugin.kit;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.spi.ha.Resource;

/**
 * A resource for {@link ResourceRuntimeContract}, whose true state the contract reads and changes without the runtime.
 * The runtime and the contract use it from different threads.
 */
@ConsumerType
public interface TestResource extends AutoCloseable {
    /** A failure of the resource. */
    enum Fault {
        /** Fails while it starts, and never becomes operational. */
        START_FAILS,
        /** Neither becomes operational nor fails while it starts. */
        START_HANGS,
        /** Keeps running when asked to stop. The runtime may still stop it by force. */
        IGNORES_STOP
    }

    /** Returns the name and the options. Called before each operation, so a fault may change the options. */
    Resource resource();

    /** Returns the number of copies that are running, completely or in part. */
    int instances() throws Exception;

    /** Ends the resource abruptly without the runtime, and returns once it has ended. Leaves PID files and the like. */
    void crash() throws Exception;

    /**
     * Applies the fault until the resource is closed. Called before the first start. To skip a fault that cannot occur,
     * call {@code Assumptions.abort}.
     */
    void inject(Fault fault) throws Exception;

    /** Ends whatever is still running. The default does nothing. */
    @Override
    default void close() throws IOException {}
}
