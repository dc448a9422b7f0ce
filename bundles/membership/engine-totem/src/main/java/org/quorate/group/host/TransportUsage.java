package org.quorate.group.host;

import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.containment.ExtensionUsage;
import org.quorate.spi.compression.Compression;
import org.quorate.spi.transport.Transport;

/** Lists the transport and the compression model of {@code corosync.conf}. */
@Component
public final class TransportUsage implements ExtensionUsage {
    private final ActiveConfiguration configuration;

    /** Called by the component runtime. */
    @Activate
    public TransportUsage(@Reference ActiveConfiguration configuration) {
        this.configuration = configuration;
    }

    @Override
    public List<Use> uses() {
        var totem = configuration.cluster().totem();
        var transport = new Use(
                Transport.class,
                Transport.NAME,
                totem.transport(),
                "corosync.conf: totem.transport uses the transport " + totem.transport(),
                "switch the cluster to another transport");
        var model = totem.options().getOrDefault("knet_compression_model", "none");
        if (model.equals("none") || model.equals("zlib")) {
            return List.of(transport);
        }
        return List.of(
                transport,
                new Use(
                        List.of(Compression.class.getName(), "org.quorate.link.compress.Compression"),
                        Map.of(),
                        service -> provides(service, model),
                        "corosync.conf: totem.knet_compression_model uses the model " + model,
                        "select another model"));
    }

    /** The link layer's interface has the same methods. Importing it would restart the ring with each update of that bundle. */
    private static boolean provides(Object service, String model) {
        if (service instanceof Compression compression) {
            return model.equals(compression.name()) && compression.isAvailable();
        }
        try {
            return model.equals(service.getClass().getMethod("name").invoke(service));
        } catch (ReflectiveOperationException _) {
            return false;
        }
    }
}
