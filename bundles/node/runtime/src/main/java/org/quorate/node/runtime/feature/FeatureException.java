package org.quorate.node.runtime.feature;

/** A selection or change of features is refused. The message is for the operator. */
public final class FeatureException extends Exception {
    private static final long serialVersionUID = 1;

    FeatureException(String message) {
        super(message);
    }
}
