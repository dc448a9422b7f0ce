package org.quorate.rest.plugin;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.node.NodeHome;
import org.quorate.plugin.PluginStatus;
import org.quorate.plugin.Plugins;
import org.quorate.rest.request.Upload;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Tasks;

/** {@code /cluster/plugins}. Each change is a task. A plugin runs with all rights, so changes need root's equivalent. */
@Component(service = PluginsResource.class)
@JakartarsResource
@Path("cluster/plugins")
public final class PluginsResource {
    private static final String ROOT_EQUIVALENT = "Permissions.Modify";
    private static final String NAME = "[A-Za-z0-9_.-]+";
    private static final String NAME_RULE = "the symbolic name of a bundle";
    private static final int BAD_REQUEST = 400;
    private static final int TOO_LARGE = 413;
    private static final int MAX_SUBJECT_CHARS = 64;

    /** One plugin on one node; see {@link PluginStatus}. */
    public record Row(String name, String node, String version, String state, String source, String detail)
            implements Reply {}

    private final Plugins plugins;
    private final Tasks tasks;
    private final NodeHome home;

    /** Creates the resource. */
    @Activate
    public PluginsResource(@Reference Plugins plugins, @Reference Tasks tasks, @Reference NodeHome home) {
        this.plugins = plugins;
        this.tasks = tasks;
        this.home = home;
    }

    /** Lists each plugin on each node. */
    @GET
    @Allowed(value = "Sys.Audit", path = "/")
    public List<Row> list() {
        return plugins.list().stream()
                .map(row -> new Row(row.name(), row.node(), row.version(), row.state(), row.source(), row.detail()))
                .toList();
    }

    /** Rolls out the JAR file in the body, and returns the UPID of the task. */
    @POST
    @Upload
    @Consumes(MediaType.WILDCARD)
    @Allowed(value = ROOT_EQUIVALENT, path = "/")
    public String install(
            @QueryParam("sha256")
                    @Field(
                            value = "digest that the file must have",
                            optional = true,
                            pattern = "[0-9a-fA-F]{64}",
                            rule = "64 hexadecimal digits")
                    @Nullable
                    String sha256,
            @Context HttpHeaders headers,
            @Context SecurityContext caller,
            InputStream body)
            throws IOException {
        var declared = headers.getHeaderString(HttpHeaders.CONTENT_LENGTH);
        if (declared != null && Long.parseLong(declared) > Plugins.MAX_JAR_BYTES) {
            throw tooLarge();
        }
        var user = caller.getUserPrincipal().getName();
        var jar = Channels.newInputStream(spool(body));
        try {
            return tasks.run("plugininstall", "", user, log -> {
                try (jar) {
                    plugins.install(jar, Optional.ofNullable(sha256), user, log);
                }
            });
        } catch (IOException e) {
            jar.close();
            throw e;
        }
    }

    /** Copies the body to a file that disappears when the channel is closed or the process exits. */
    private FileChannel spool(InputStream body) throws IOException {
        var file = FileChannel.open(
                Files.createTempFile(home.state(), "upload", ".jar"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        try {
            long bytes = file.transferFrom(Channels.newChannel(body), 0, Plugins.MAX_JAR_BYTES + 1);
            if (bytes > Plugins.MAX_JAR_BYTES) {
                throw tooLarge();
            }
            if (bytes == 0) {
                throw new ApiException(
                        BAD_REQUEST, "the request has no body; send the JAR file as application/octet-stream");
            }
            return file;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static ApiException tooLarge() {
        return new ApiException(TOO_LARGE, "the JAR file has more than " + Plugins.MAX_JAR_BYTES + " bytes");
    }

    /** Returns all nodes to the previous version, and returns the UPID of the task. */
    @POST
    @Path("{name}/rollback")
    @Allowed(value = ROOT_EQUIVALENT, path = "/")
    public String rollback(
            @PathParam("name") @Field(value = "plugin name", pattern = NAME, rule = NAME_RULE) String name,
            @Context SecurityContext caller)
            throws IOException {
        var user = caller.getUserPrincipal().getName();
        return tasks.run("pluginrollback", subject(name), user, log -> plugins.rollback(name, user, log));
    }

    /** Removes a plugin from all nodes, and returns the UPID of the task. */
    @DELETE
    @Path("{name}")
    @Allowed(value = ROOT_EQUIVALENT, path = "/")
    public String remove(
            @PathParam("name") @Field(value = "plugin name", pattern = NAME, rule = NAME_RULE) String name,
            @Context SecurityContext caller)
            throws IOException {
        var user = caller.getUserPrincipal().getName();
        return tasks.run("pluginremove", subject(name), user, log -> plugins.remove(name, user, log));
    }

    /** A UPID allows fewer characters than a symbolic name. */
    private static String subject(String name) {
        return name.substring(0, Math.min(name.length(), MAX_SUBJECT_CHARS)).replace('_', '-');
    }
}
