package org.quorate.cluster.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.cluster.operations.ConfigReplies.State;
import org.quorate.cluster.operations.ConfigReplies.Trial;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationTrials;
import org.quorate.config.SharedConfiguration;
import org.quorate.node.demand.Demands;
import org.quorate.node.mode.PassiveMode;
import org.quorate.pve.formats.Digest;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;

/** Shows the {@code corosync.conf} that is in use. */
@Component
public final class ConfigOperations implements OperationProvider {

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public ConfigOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster/config")
    @Allowed("Sys.Audit")
    public List<IndexEntry> index(Subpaths paths) {
        return paths.entries();
    }

    @Operation("Show the nodelist of corosync.conf.")
    @Route("GET /cluster/config/nodes")
    @Command("config nodes")
    @Allowed("Sys.Audit")
    public List<ConfigReplies.Node> nodes() {
        return services.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(ConfigReplies.Node::of)
                .toList();
    }

    @Operation("Show the totem section of corosync.conf.")
    @Route("GET /cluster/config/totem")
    @Command("config totem")
    @Allowed("Sys.Audit")
    public Map<String, Object> totem() {
        return services.cluster().map(ConfigReplies::totem).orElse(Map.of());
    }

    @Operation("List the warnings about corosync.conf.")
    @Command("config warnings")
    @ReadOnly
    public List<String> warnings() {
        return services.requireCluster().warnings();
    }

    @Operation("Show the active configuration version, a pending confirmation, and why the last file was rejected.")
    @Route("GET /cluster/config/corosync")
    @Command(value = "config status", view = "lines")
    @Command(value = "pvecm config status", view = "lines")
    @Allowed("Sys.Audit")
    public State state(Caller caller) {
        var active = services.find(ActiveConfiguration.class);
        var cluster = active.map(ActiveConfiguration::cluster);
        var content = cluster.filter(_ -> caller.isRootEquivalent())
                .map(config -> config.document().text());
        var service = services.find(ConfigurationTrials.class);
        return new State(
                cluster.map(ClusterConfig::configVersion),
                content,
                content.map(text -> Digest.of(text.getBytes(UTF_8))),
                service.flatMap(ConfigurationTrials::pending)
                        .map(pending ->
                                new Trial(pending.version(), pending.remaining().toSeconds(), pending.objections())),
                service.flatMap(ConfigurationTrials::lastOutcome),
                Stream.concat(
                                active.map(ActiveConfiguration::refused).orElse(List.of()).stream(),
                                services.find(SharedConfiguration.class).flatMap(SharedConfiguration::split).stream()
                                        .map(split -> "the replicated corosync.conf; " + split))
                        .toList());
    }

    List<String> lines(State result) {
        long version =
                result.version().orElseGet(() -> services.requireCluster().configVersion());
        var lines = new ArrayList<String>();
        var inUse = "version " + Long.toUnsignedString(version) + " is in use";
        var pending = result.trial().orElse(null);
        if (pending == null) {
            lines.add(inUse);
            result.outcome().ifPresent(outcome -> lines.add("last trial: " + outcome));
        } else {
            lines.add(inUse + ", with the unconfirmed changes of version " + Long.toUnsignedString(pending.version()));
            lines.add("reverts in " + pending.remaining() + " s unless you run '" + PassiveMode.pvecm()
                    + " config confirm'");
            pending.objections().forEach(objection -> lines.add("not ready to confirm: " + objection));
        }
        result.refused().forEach(problem -> lines.add("not used: " + problem));
        return lines;
    }
}
