package org.quorate.rest.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code /cluster/metrics}: the Graphite and InfluxDB servers that receive measurements. */
@Component(service = MetricServersResource.class)
@JakartarsResource
@Path("cluster/metrics")
public final class MetricServersResource {
    private static final String AUDIT = "Sys.Audit";
    private static final String MODIFY = "Sys.Modify";
    private static final String ID = "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}";
    private static final String ID_RULE = "up to 64 letters, digits, '_', '.' and '-', starting with a letter or digit";
    private static final String TOKENS = "priv/metricserver";

    private final ClusterTree tree;
    private final ConfigFiles files;

    /** Creates the resource. */
    @Activate
    public MetricServersResource(@Reference ClusterTree tree) {
        this.tree = tree;
        this.files = new ConfigFiles(tree);
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index() {
        return IndexEntry.of("server");
    }

    /** Lists the servers. */
    @GET
    @Path("server")
    @Allowed(AUDIT)
    public List<MetricServers.Server> servers() {
        return new MetricServers(files.read(MetricServers.FILE)).list();
    }

    /** Returns one server, without its token. */
    @GET
    @Path("server/{id}")
    @Allowed(AUDIT)
    public MetricServers.Server server(
            @PathParam("id") @Field(value = "id of the metric server", pattern = ID, rule = ID_RULE) String id) {
        return new MetricServers(files.read(MetricServers.FILE)).get(id);
    }

    /** Adds a server. The other parameters are the keys of its section. */
    @POST
    @Path("server/{id}")
    @Allowed(MODIFY)
    public void create(
            @PathParam("id") @Field(value = "id of the metric server", pattern = ID, rule = ID_RULE) String id,
            @FormParam("type")
                    @Field(value = "type of the server", pattern = "graphite|influxdb", rule = "graphite or influxdb")
                    String type,
            @FormParam("token")
                    @Field(
                            value = "access token for InfluxDB",
                            pattern = "[ -~]+",
                            rule = "printable ASCII",
                            longest = 4096,
                            optional = true)
                    @Nullable
                    String token,
            @BeanParam OpenParameters keys,
            @BeanParam DigestParameter digest)
            throws InterruptedException {
        MetricServers.checkToken(type, token);
        files.update(
                MetricServers.FILE, digest, content -> new MetricServers(content).created(id, type, keys.values()));
        if (token != null) {
            storeToken(id, token);
        }
    }

    /** Sets and removes keys of a server. */
    @PUT
    @Path("server/{id}")
    @Allowed(MODIFY)
    public void update(
            @PathParam("id") @Field(value = "id of the metric server", pattern = ID, rule = ID_RULE) String id,
            @FormParam("token")
                    @Field(
                            value = "access token for InfluxDB",
                            pattern = "[ -~]+",
                            rule = "printable ASCII",
                            longest = 4096,
                            optional = true)
                    @Nullable
                    String token,
            @BeanParam OpenParameters keys,
            @BeanParam UpdateParameters update)
            throws InterruptedException {
        boolean deleteToken = update.deleted().contains("token");
        if (deleteToken && token != null) {
            throw ApiException.invalid("delete", "cannot set and delete 'token' in one request");
        }
        files.update(MetricServers.FILE, update.digest(), content -> {
            var servers = new MetricServers(content);
            MetricServers.checkToken(servers.get(id).type(), token);
            return servers.updated(id, keys.values(), update);
        });
        if (deleteToken || token != null) {
            storeToken(id, token);
        }
    }

    /** Removes a server and its token. */
    @DELETE
    @Path("server/{id}")
    @Allowed(MODIFY)
    public void delete(
            @PathParam("id") @Field(value = "id of the metric server", pattern = ID, rule = ID_RULE) String id,
            @BeanParam DigestParameter digest)
            throws InterruptedException {
        files.update(MetricServers.FILE, digest, content -> new MetricServers(content).without(id));
        storeToken(id, null);
    }

    /** Writes the token file, or removes it if the token is null. */
    private void storeToken(String id, @Nullable String token) throws InterruptedException {
        var path = TOKENS + "/" + id + ".pw";
        try {
            if (token != null) {
                tree.makeFolders(TOKENS);
                ClusterTree.await(tree.put(path, (token + "\n").getBytes(UTF_8)));
            } else if (tree.has(path)) {
                ClusterTree.await(tree.delete(path));
            }
        } catch (TreeException e) {
            throw ApiException.conflict(
                    MetricServers.FILE + " was changed, but the token was not: " + e.getMessage() + "; check " + path);
        }
    }
}
