package org.quorate.condition;

import org.osgi.annotation.versioning.ProviderType;

/** One term of this node as the leader. A thread-safe service that exists together with the {@code leader} condition. */
@ProviderType
public interface Leadership {
    /**
     * Returns a number that is greater than that of every earlier term, on any node. A resource can reject a request whose token is lower
     * than the highest that it has seen.
     */
    long fencingToken();

    /**
     * Returns whether the lease of this term is still valid. Does not block. A pause can outdate the result, so protect external resources
     * with the {@linkplain #fencingToken fencing token}.
     */
    boolean isHeld();
}
