package org.quorate.clusterfs.sqlite;

import java.sql.DriverManager;
import java.sql.SQLException;
import org.osgi.annotation.bundle.Header;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.sqlite.JDBC;

/**
 * Deregisters the SQLite driver when the framework stops. The driver registers itself JVM-wide when its class is loaded, and
 * only code that sees that class may remove it.
 */
@Header(name = Constants.BUNDLE_ACTIVATOR, value = "${@class}")
public final class DriverCleanup implements BundleActivator {
    @Override
    public void start(BundleContext context) {
        // The driver registers itself.
    }

    @Override
    public void stop(BundleContext context) throws SQLException {
        if (context.getBundle(0).getState() == Bundle.STOPPING) {
            for (var driver :
                    DriverManager.drivers().filter(JDBC.class::isInstance).toList()) {
                DriverManager.deregisterDriver(driver);
            }
        }
    }
}
