package org.quorate.rest.server;

import java.io.IOException;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.component.LifeCycle;
import org.osgi.service.cm.ConfigurationAdmin;

/**
 * Configures the server of Felix HTTP and the whiteboard. The configuration never changes, because each change restarts the server. Felix HTTP
 * creates a server only with a connector of its own, so it gets a placeholder on the loopback address. That has no key and thus cannot serve a
 * request; {@link HttpsPort} replaces it while the server starts.
 */
final class FelixServer {
    static final String BUNDLE = "org.apache.felix.http.jetty12";

    private static final String PID = "org.apache.felix.http";
    private static final String WHITEBOARD = "JakartarsServletWhiteboardRuntimeComponent";

    /** Without it, Jetty writes {@code charset} in lower case, and some clients of Proxmox VE compare the whole header. */
    private static final String STRICT_HEADERS = "org.eclipse.jetty.http.HttpGenerator.STRICT";

    /** These warn during normal operation. The references keep their levels from being garbage collected. */
    private static final List<Logger> NOISY = Stream.of(
                    "org.eclipse.jetty.server.handler.ErrorHandler", // these two quote bad requests of any client
                    "org.eclipse.jetty.util.HostPort",
                    "org.glassfish.jersey.internal.inject.Providers",
                    "org.glassfish.jersey.server.wadl.WadlFeature",
                    "org.glassfish.jersey.servlet.WebComponent")
            .map(Logger::getLogger)
            .toList();

    private static final Logger FELIX = Logger.getLogger(PID);

    private FelixServer() {}

    /** Hides the routine warnings of the libraries, and the line that names the port of the placeholder. */
    static void quieten() {
        NOISY.forEach(logger -> logger.setLevel(Level.SEVERE));
        FELIX.setFilter(record -> !String.valueOf(record.getMessage()).startsWith("Started"));
    }

    /** Removes the filter, which would keep this revision of the bundle in memory. */
    static void release() {
        FELIX.setFilter(null);
    }

    /** Starts the server, on the thread of Configuration Admin. Returns false if it was configured before. */
    static boolean configure(ConfigurationAdmin admin) throws IOException {
        System.setProperty(STRICT_HEADERS, "true");
        return admin.getConfiguration(PID, "?")
                .updateIfDifferent(new Hashtable<>(Map.ofEntries(
                        Map.entry("org.apache.felix.http.enable", false),
                        Map.entry("org.apache.felix.https.enable", true),
                        Map.entry("org.apache.felix.http.host", "127.0.0.1"),
                        Map.entry("org.osgi.service.http.port.secure", "0"),
                        Map.entry("org.apache.felix.http.jetty.acceptors", 0),
                        Map.entry("org.apache.felix.http.jetty.selectors", 1),
                        Map.entry("org.apache.felix.http.jetty.virtualthreads.enable", true),
                        Map.entry("org.eclipse.jetty.UriComplianceMode", "LEGACY"),
                        // Jetty's WebSocket containers would take requests before the ServletGuard sees them.
                        Map.entry("org.apache.felix.jakarta.websocket.enable", false),
                        Map.entry("org.apache.felix.jetty.websocket.enable", false))));
    }

    /** Starts the whiteboard, unless it is configured already. */
    static void configureWhiteboard(ConfigurationAdmin admin) throws IOException {
        admin.getFactoryConfiguration(WHITEBOARD, "quorate", "?")
                .updateIfDifferent(new Hashtable<>(Map.of(
                        "jersey.jakartars.whiteboard.name", "quorate",
                        "jersey.context.path", HttpsSettings.PATH,
                        "osgi.http.whiteboard.target", "(osgi.http.endpoint=*)")));
    }

    /**
     * Removes the placeholder from the API's server.
     *
     * @throws IllegalStateException if the server is another one, from a factory configuration
     */
    static void removePlaceholder(Server server) {
        if (!Stream.of(server.getConnectors()).allMatch(FelixServer::isPlaceholder)) {
            throw new IllegalStateException("the API is not served by " + server);
        }
        for (var connector : server.getConnectors()) {
            LifeCycle.stop(connector);
            server.removeConnector(connector);
        }
    }

    private static boolean isPlaceholder(Connector connector) {
        var tls = connector.getConnectionFactory(SslConnectionFactory.class);
        return tls != null && tls.getSslContextFactory().getKeyStorePath() == null;
    }
}
