package org.quorate.shell.command;

import java.util.Optional;
import org.osgi.framework.BundleContext;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;

/** Looks up services when a command runs. It needs no other bundle, so that the commands also work on a damaged node. */
public record Services(BundleContext context) {
    /** Returns the service with the highest ranking. The caller must not keep it. */
    public <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(context.getServiceReference(type)).map(context::getService);
    }

    /** Returns the service, or fails with a message that has its name. */
    public <T> T require(Class<T> type, String name) throws CommandFailedException {
        return Required.service(find(type).orElse(null), name);
    }
}
