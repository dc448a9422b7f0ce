package org.quorate.spi.command;

import org.jspecify.annotations.Nullable;

/** Checks that a dynamic service, which a command needs, is available. */
public final class Required {
    private Required() {}

    /**
     * Returns the service.
     *
     * @param what the name of the service in the message
     * @throws CommandFailedException if the service is null
     */
    public static <T> T service(@Nullable T service, String what) throws CommandFailedException {
        if (service == null) {
            throw new CommandFailedException("the " + what
                    + " service is not available on this node; check 'quorate bundle list' and the node's log");
        }
        return service;
    }
}
