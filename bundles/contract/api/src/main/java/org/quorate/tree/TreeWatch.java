package org.quorate.tree;

import org.osgi.annotation.versioning.ProviderType;

/** A subscription to the changes of a path; see {@link ClusterTree#watch}. Thread safe. */
@ProviderType
public interface TreeWatch extends AutoCloseable {
    /** Ends the subscription. May be called repeatedly. A notification that is already under way can still arrive. */
    @Override
    void close();
}
