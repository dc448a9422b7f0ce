package org.quorate.timeseries.servers;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Defines the Graphite and InfluxDB servers that receive measurements. */
@Component
public final class MetricServerOperations implements OperationProvider {
    private static final String AUDIT = "Sys.Audit";
    private static final String MODIFY = "Sys.Modify";
    private static final String ID = "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}";
    private static final String ID_RULE = "up to 64 letters, digits, '_', '.' and '-', starting with a letter or digit";
    private static final String TOKENS = "priv/metricserver";

    private final ConfigFiles files;

    /** The server that a call names. */
    public record ServerId(
            @Field(value = "id of the metric server", pattern = ID, rule = ID_RULE)
            String id) {}

    /** The token of a server, and the keys of its section. */
    public record ServerKeys(
            @Secret
            @Field(
                    value = "access token for InfluxDB",
                    pattern = "[ -~]+",
                    rule = "printable ASCII",
                    longest = 4096,
                    optional = true)
            @Nullable
            String token,

            @Keys({
                "server HOST: host name or IP address; required for a new server",
                "port PORT: port (default: 2003 for Graphite, 8089 for InfluxDB)",
                "mtu BYTES: MTU for UDP",
                "timeout SECONDS: timeout for TCP and HTTP",
                "disable: send nothing to this server",
                "proto PROTOCOL: udp or tcp, for Graphite",
                "path PATH: prefix of the names, for Graphite",
                "influxdbproto PROTOCOL: udp, http or https, for InfluxDB",
                "organization NAME: InfluxDB organization",
                "bucket NAME: InfluxDB bucket",
                "api-path-prefix PATH: prefix of the InfluxDB URL path",
                "max-body-size BYTES: maximum size of an InfluxDB request",
                "verify-certificate: verify the certificate of InfluxDB"
            })
            OpenParameters others) {}

    /** Creates the operations. */
    @Activate
    public MetricServerOperations(@Reference ClusterTree tree) {
        this.files = new ConfigFiles(tree);
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster/metrics")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("List the servers that receive measurements.")
    @Route("GET /cluster/metrics/server")
    @Command("metrics server list")
    @Allowed(AUDIT)
    public List<MetricServers.Server> servers() {
        return new MetricServers(files.read(MetricServers.FILE)).list();
    }

    @Operation("Show a metric server, without its token.")
    @Route("GET /cluster/metrics/server/{id}")
    @Command("metrics server show {id}")
    @Allowed(AUDIT)
    public MetricServers.Server server(ServerId server) {
        return new MetricServers(files.read(MetricServers.FILE)).get(server.id);
    }

    @Operation("Add a Graphite or InfluxDB server that receives measurements.")
    @Route("POST /cluster/metrics/server/{id}")
    @Command(value = "metrics server add {id} {type}", prompted = "token")
    @Allowed(MODIFY)
    public void create(
            ServerId server,
            @Field(value = "type of the server", pattern = "graphite|influxdb", rule = "graphite or influxdb")
                    String type,
            ServerKeys keys,
            DigestParameter digest)
            throws InterruptedException {
        MetricServers.checkToken(type, keys.token);
        files.update(
                MetricServers.FILE,
                digest,
                content -> new MetricServers(content).created(server.id, type, keys.others.values()));
        if (keys.token != null) {
            storeToken(server.id, keys.token);
        }
    }

    @Operation("Change a metric server.")
    @Route("PUT /cluster/metrics/server/{id}")
    @Command(value = "metrics server set {id}", prompted = "token")
    @Allowed(MODIFY)
    public void update(ServerId server, ServerKeys keys, UpdateParameters update) throws InterruptedException {
        boolean deleteToken = update.deleted().contains("token");
        if (deleteToken && keys.token != null) {
            throw OperationException.invalid("delete", "cannot set and delete 'token' in one request");
        }
        files.update(MetricServers.FILE, update.digest(), content -> {
            var servers = new MetricServers(content);
            MetricServers.checkToken(servers.get(server.id).type(), keys.token);
            return servers.updated(server.id, keys.others.values(), update);
        });
        if (deleteToken || keys.token != null) {
            storeToken(server.id, keys.token);
        }
    }

    @Operation("Remove a metric server and its token.")
    @Route("DELETE /cluster/metrics/server/{id}")
    @Command("metrics server remove {id}")
    @Allowed(MODIFY)
    public void delete(ServerId server, DigestParameter digest) throws InterruptedException {
        files.update(MetricServers.FILE, digest, content -> new MetricServers(content).without(server.id));
        storeToken(server.id, null);
    }

    /** Writes the token file, or removes it if the token is null. */
    private void storeToken(String id, @Nullable String token) throws InterruptedException {
        var path = TOKENS + "/" + id + ".pw";
        files.storeSecret(
                path,
                token == null ? "" : token + "\n",
                reason -> MetricServers.FILE + " was changed, but the token was not: " + reason + "; check " + path);
    }
}
