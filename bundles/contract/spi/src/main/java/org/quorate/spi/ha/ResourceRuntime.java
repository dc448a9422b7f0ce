package org.quorate.spi.ha;

import java.time.Duration;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Runs one kind of resources on this machine. What it starts goes on when the node's process ends, so that a node can be
 * restarted without them.
 *
 * <p>Thread safe. Each resource has one call at a time; calls of several come at the same time. Each ends when its patience does:
 * what it did until then is unknown, and is a failure.
 */
@ConsumerType
public interface ResourceRuntime {
    /** Service property: the type in {@code ha/resources.cfg}, as {@code ocf}. Of several, the highest ranking is used. */
    String TYPE = "ha.type";

    /** Whether it runs here; changes nothing. */
    ResourceAnswer monitor(Resource resource, Duration patience) throws InterruptedException;

    /** Starts it, and answers when it does its work; what runs already is left alone. */
    ResourceAnswer start(Resource resource, Duration patience) throws InterruptedException;

    /** Stops it, and answers when nothing of it runs any more; what does not run is left alone. */
    ResourceAnswer stop(Resource resource, Duration patience) throws InterruptedException;
}
