package org.quorate.metrics.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.containment.PluginOrigin;
import org.quorate.health.Health;
import org.quorate.metrics.http.BoundedServer;
import org.quorate.metrics.http.Endpoints;
import org.quorate.metrics.scrape.Scraper;
import org.quorate.metrics.sources.HaMetrics;
import org.quorate.node.FatalErrors;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.mode.PassiveMode;
import org.quorate.spi.metrics.MetricSource;

/** Serves the endpoints on the address of {@code --metrics}. It requires no cluster service, so it responds when those have failed. */
@Component
public final class MetricsServer {
    private static final System.Logger LOG = System.getLogger(MetricsServer.class.getName());
    private static final String PROPERTY = "quorate.metrics";
    private static final Duration SOURCE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final Scraper scraper = new Scraper(SOURCE_TIMEOUT);
    private final @Nullable String listen;
    private final FatalErrors errors;
    private final Demands demands;
    private final Map<ServiceReference<MetricSource>, MetricSource> onDemand = new ConcurrentHashMap<>();
    private @Nullable BoundedServer server;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable Health health;

    /** Created by the component runtime. */
    @Activate
    public MetricsServer(BundleContext context, @Reference FatalErrors errors, @Reference Demands demands) {
        this.demands = demands;
        this.listen = context.getProperty(PROPERTY);
        this.errors = errors;
    }

    /** Runs after the existing sources are bound, so that the first scrape is complete. */
    @Activate
    void start() {
        if (listen == null) {
            return;
        }
        try {
            server = BoundedServer.start(listen, REQUEST_TIMEOUT, new Endpoints(scraper, () -> health));
            LOG.log(Level.INFO, "metrics: listening on http://" + text(server.address()));
        } catch (IOException e) {
            errors.stopNode(
                    "--metrics " + listen + ": cannot listen: " + e.getMessage()
                            + "; choose a free port and an address of this machine",
                    PassiveMode.isBelowProxmox() ? 2 : 1); // after 2, quorate-pve starts the node without the option
        }
    }

    private static String text(InetSocketAddress address) {
        var host = address.getAddress().getHostAddress();
        return (address.getAddress() instanceof Inet6Address ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    @Deactivate
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            target = "(!(" + OnDemand.PROPERTY + "=*))")
    void addSource(MetricSource source) {
        scraper.add(source, PluginOrigin.of(source));
    }

    void removeSource(MetricSource source) {
        scraper.remove(source);
    }

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            service = MetricSource.class,
            target = "(" + OnDemand.PROPERTY + "=*)")
    void addOnDemand(ServiceReference<MetricSource> reference, Map<String, ?> properties) {
        MetricSource idle =
                Subsystem.HA.name().equals(properties.get(OnDemand.PROPERTY)) ? HaMetrics::collectIdleManager : _ -> {};
        MetricSource source = sink -> demands.ifConfigured(MetricSource.class, properties)
                .orElse(idle)
                .collect(sink);
        var bundle = reference.getBundle();
        if (bundle != null) {
            onDemand.put(reference, source);
            scraper.add(
                    source,
                    PluginOrigin.ofBundle(
                            bundle.getSymbolicName(), bundle.getVersion().toString()));
        }
    }

    void removeOnDemand(ServiceReference<MetricSource> reference) {
        Optional.ofNullable(onDemand.remove(reference)).ifPresent(scraper::remove);
    }
}
