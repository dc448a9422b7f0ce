package org.quorate.shell.command;

import java.util.Arrays;
import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.CommandFailedException;

/** Lets every command with a {@link Bundle} parameter, such as {@code headers}, take an id or a symbolic name. */
@Component
public final class BundleNames implements Converter {
    private final BundleContext context;

    /** Finds the bundles of its own framework. */
    @Activate
    public BundleNames(BundleContext context) {
        this.context = context;
    }

    static Bundle find(BundleContext context, String text) throws CommandFailedException {
        var found = Arrays.stream(context.getBundles())
                .filter(bundle -> Long.toString(bundle.getBundleId()).equals(text)
                        || String.valueOf(text).equals(bundle.getSymbolicName()))
                .toList();
        if (found.isEmpty()) {
            throw new CommandFailedException("no bundle has the id or symbolic name " + text
                    + "; see 'quorate bundle list', and 'quorate plugin list' for JAR files that were refused");
        }
        if (found.size() > 1) {
            throw new CommandFailedException(found.size() + " bundles have the name " + text + "; use the id");
        }
        return found.getFirst();
    }

    @Override
    public @Nullable Object convert(Class<?> type, Object value) throws CommandFailedException {
        return type == Bundle.class ? find(context, value.toString()) : null;
    }

    @Override
    public @Nullable CharSequence format(Object target, int level, Converter escape) {
        return target instanceof Bundle bundle && level != INSPECT ? bundle.toString() : null;
    }
}
