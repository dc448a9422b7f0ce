package org.quorate.log;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.util.tracker.ServiceTracker;

/** Attaches an {@link EntryCopier} to each Log Service. Refers to the service by name, because its package is an optional import. */
public final class LogBridge implements BundleActivator {
    private static final String READER = "org.osgi.service.log.LogReaderService";
    private static final String ADMIN = "org.osgi.service.log.admin.LoggerAdmin";

    private @Nullable ServiceTracker<Object, Object> readers;
    private @Nullable ServiceTracker<Object, Object> admins;

    @Override
    public void start(BundleContext context) throws IOException {
        // After an update of this bundle, its predecessor has already copied the history.
        boolean firstStart = context.getDataFile("started").createNewFile();
        readers = new ServiceTracker<>(context, READER, null) {
            @Override
            public Object addingService(ServiceReference<Object> reference) {
                var reader = super.addingService(reference);
                EntryCopier.attach(reader, firstStart); // releasing the service removes the listener
                return reader;
            }
        };
        readers.open();
        admins = new ServiceTracker<>(context, ADMIN, null) {
            @Override
            public Object addingService(ServiceReference<Object> reference) {
                var admin = super.addingService(reference);
                EntryCopier.enableInfo(admin);
                return admin;
            }
        };
        admins.open();
    }

    @Override
    public void stop(BundleContext context) {
        if (readers != null && admins != null) {
            readers.close();
            admins.close();
        }
    }
}
