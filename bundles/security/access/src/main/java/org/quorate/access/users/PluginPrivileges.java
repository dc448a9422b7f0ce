package org.quorate.access.users;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.files.FileCheck;

/**
 * Collects the privileges in the manifests of the installed bundles, and registers an {@link AccountFileCheck} that knows them. A stopped
 * bundle counts, so an upgrade does not interrupt its declarations. Thread safe.
 */
@Component(immediate = true, service = PluginPrivileges.class)
public final class PluginPrivileges implements SynchronousBundleListener {
    /** The pattern of a privilege. */
    static final String NAME = "[A-Za-z0-9]+(\\.[A-Za-z0-9]+)+";

    private static final String HEADER = "Quorate-Privileges";

    private final BundleContext context;
    private volatile Set<String> declared = Set.of();
    private @Nullable ServiceRegistration<FileCheck> check;
    private boolean closed;

    /** Reads the manifests, now and after each change. */
    @Activate
    public PluginPrivileges(BundleContext context) {
        this.context = context;
        context.addBundleListener(this);
        refresh();
        Stream.of(context.getBundles()).forEach(PluginPrivileges::reportInvalid);
    }

    @Deactivate
    synchronized void close() {
        closed = true;
        context.removeBundleListener(this);
        if (check != null) {
            check.unregister();
        }
    }

    Set<String> declared() {
        return declared;
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        switch (event.getType()) {
            case BundleEvent.INSTALLED, BundleEvent.UPDATED, BundleEvent.UNINSTALLED -> refresh();
            case BundleEvent.STARTED -> reportInvalid(event.getBundle());
            default -> {}
        }
    }

    /** A new registration causes the files to be checked again. */
    private synchronized void refresh() {
        if (closed) {
            return;
        }
        var current = Stream.of(context.getBundles())
                .flatMap(PluginPrivileges::names)
                .filter(name -> name.matches(NAME))
                .collect(Collectors.toUnmodifiableSet());
        if (check == null || !current.equals(declared)) {
            declared = current;
            if (check != null) {
                check.unregister();
            }
            check = context.registerService(FileCheck.class, new AccountFileCheck(current), null);
        }
    }

    private static Stream<String> names(Bundle bundle) {
        return Stream.ofNullable(bundle.getHeaders("").get(HEADER))
                .flatMap(header -> Stream.of(header.split(",", -1)))
                .map(String::strip)
                .filter(name -> !name.isEmpty());
    }

    private static void reportInvalid(Bundle bundle) {
        names(bundle)
                .filter(name -> !name.matches(NAME))
                .forEach(name -> PluginFaults.report(
                        PluginOrigin.ofBundle(
                                String.valueOf(bundle.getSymbolicName()),
                                bundle.getVersion().toString()),
                        HEADER + ": '" + name + "' is not a privilege; write comma-separated names such as Acme.Modify",
                        null));
    }
}
