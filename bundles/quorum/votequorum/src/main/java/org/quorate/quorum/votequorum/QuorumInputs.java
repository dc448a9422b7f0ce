package org.quorate.quorum.votequorum;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.quorum.Abstention;
import org.quorate.spi.quorum.ImpairedVoters;
import org.quorate.spi.quorum.QuorumDevice;

/** Queries the services that the explanation of the quorum depends on. A call into a plugin blocks for at most {@link #TIMEOUT}. */
final class QuorumInputs {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private QuorumInputs() {}

    /** Returns the reason, or the name of the plugin if that fails to give one. */
    static String reason(Abstention abstention) {
        var origin = PluginOrigin.of(abstention);
        if (origin.builtIn()) {
            return abstention.reason();
        }
        try {
            return PluginCalls.call(origin, "Abstention.reason", TIMEOUT, abstention::reason);
        } catch (PluginFaultException _) {
            // The fault is recorded.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return "plugin " + origin + " withholds them and gives no reason; see 'quorate plugin list'";
    }

    /** Returns the report of a device; empty if a plugin fails to give one. */
    static Optional<QuorumDevice.Report> report(QuorumDevice device) {
        var origin = PluginOrigin.of(device);
        if (origin.builtIn()) {
            return device.report();
        }
        try {
            return PluginCalls.call(origin, "QuorumDevice.report", TIMEOUT, device::report);
        } catch (PluginFaultException _) {
            // The fault is recorded.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** Returns the impaired members; none if a plugin fails to name them. */
    static Map<Integer, String> impaired(ImpairedVoters source) {
        var origin = PluginOrigin.of(source);
        if (origin.builtIn()) {
            return source.impaired();
        }
        try {
            return PluginCalls.call(origin, "ImpairedVoters.impaired", TIMEOUT, () -> {
                var impaired = source.impaired();
                return impaired == null ? null : Map.copyOf(impaired); // the map may be plugin code too
            });
        } catch (PluginFaultException _) {
            // The fault is recorded.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Map.of();
    }
}
