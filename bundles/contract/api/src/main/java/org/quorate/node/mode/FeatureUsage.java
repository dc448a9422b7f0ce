package org.quorate.node.mode;

import java.util.Optional;

/** A service with which a built-in bundle prevents {@code feature:disable} of its feature. */
public interface FeatureUsage {
    /**
     * Returns why this node needs the feature and how to change that, or empty if the feature can be disabled. An implementation that cannot
     * tell returns a reason.
     */
    Optional<String> reason();
}
