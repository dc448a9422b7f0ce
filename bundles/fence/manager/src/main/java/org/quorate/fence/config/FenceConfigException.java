package org.quorate.fence.config;

/** Something in the file cannot be used; the message says where and what. */
public final class FenceConfigException extends Exception {
    private static final long serialVersionUID = 1;

    FenceConfigException(String message) {
        super(message);
    }
}
