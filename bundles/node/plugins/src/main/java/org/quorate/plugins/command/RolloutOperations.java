package org.quorate.plugins.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.Demands;
import org.quorate.plugin.PluginException;
import org.quorate.plugin.Plugins;
import org.quorate.plugins.cluster.ClusterPlugins;
import org.quorate.plugins.repository.Repository;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Tasks;

/** Changes the plugins of the cluster. A route returns the UPID of a task, and a command waits. A plugin runs with all rights, so changes need root's equivalent. */
@Component
public final class RolloutOperations implements OperationProvider {
    private static final String ROOT_EQUIVALENT = "Permissions.Modify";
    private static final String NAME = "[A-Za-z0-9_.-]+";
    private static final String NAME_RULE = "the symbolic name of a bundle";
    private static final int MAX_SUBJECT_CHARS = 64;
    private static final String ANY_DIGEST = "any";
    private static final String DRY_RUN = "run only the checks, on all nodes";

    /** The extent of an installation. */
    public record Scope(
            @Field(
                    value = "install only on these nodes, as a canary",
                    pattern = "[^,]+(,[^,]+)*",
                    rule = "node names, separated by commas",
                    longest = 4096)
            Optional<String> nodes,

            @Field(DRY_RUN) @Name("dry-run") boolean dryRun) {
        ClusterPlugins.Options options(Optional<String> sha256, Optional<String> identity) {
            var names = nodes.stream()
                    .flatMap(list -> Stream.of(list.split(",")))
                    .map(String::strip)
                    .toList();
            return new ClusterPlugins.Options(sha256, identity, names, dryRun);
        }
    }

    /** Where a plugin is found by its name. */
    public record Lookup(
            @Field(
                    value = "directory or HTTPS URL of an OSGi repository; default: the products of the distribution",
                    longest = 4096)
            Optional<String> repository,

            @Field(value = "PEM file with the CA of the repository's server", longest = 4096)
            Optional<String> cacert) {}

    /** The work of a rollout. */
    public interface Work {
        /** Blocks until all nodes have the change, or have rolled it back. */
        void run(ClusterPlugins service, String user, Consumer<String> progress)
                throws PluginException, IOException, InterruptedException;
    }

    /** A rollout that has not begun, with the type of its task. */
    public record Rollout(String type, String plugin, Work work) {}

    private final String shipped;
    private final NodeHome home;
    private final Demands demands;

    /** Creates the operations. */
    @Activate
    public RolloutOperations(BundleContext context, @Reference NodeHome home, @Reference Demands demands) {
        this.shipped = context.getProperty("quorate.distribution") + "/products";
        this.home = home;
        this.demands = demands;
    }

    @Operation("Install or replace a plugin or product on all nodes, one node at a time.")
    @Command("plugin install {file}")
    public void install(
            OperationContext context,
            @Field(
                            value =
                                    "path of a JAR file or product archive on this node, or NAME[@VERSION] in a repository",
                            longest = 4096)
                    String file,
            @Field("SHA-256 digest that the file must have") @Default(ANY_DIGEST) String sha256,
            Scope scope,
            Lookup lookup)
            throws CommandFailedException, IOException, InterruptedException {
        var digest = Optional.of(sha256).filter(given -> !given.equals(ANY_DIGEST));
        if (Repository.isName(file) && (lookup.repository.isPresent() || !Files.isRegularFile(Path.of(file)))) {
            var parts = List.of(file.split("@", 2));
            follow(download(parts.getFirst(), parts.stream().skip(1).findFirst(), digest, scope, lookup), context);
            return;
        }
        if (lookup.repository.isPresent() || lookup.cacert.isPresent()) {
            throw new CommandFailedException(
                    "--repository and --cacert do not apply to the file " + file + "; give the plugin's name instead");
        }
        try (var jar = open(Path.of(file))) {
            follow(installation(jar, digest, scope), context);
        } catch (IOException | InvalidPathException e) {
            throw new CommandFailedException("cannot read " + file + ": " + e);
        }
    }

    @Operation("Install a plugin or product from a repository, and return the UPID of the task.")
    @Route(value = "POST /cluster/plugins/{name}", view = "task")
    @Allowed(ROOT_EQUIVALENT)
    public Rollout installByName(
            @Field(value = "symbolic name of the plugin", pattern = NAME, rule = NAME_RULE) String name,
            @Field("version, or its first numbers; default: the highest") Optional<String> version,
            Scope scope,
            Lookup lookup) {
        return download(name, version, Optional.empty(), scope, lookup);
    }

    private Rollout download(
            String name, Optional<String> version, Optional<String> sha256, Scope scope, Lookup lookup) {
        return new Rollout("plugininstall", name, (service, user, progress) -> {
            var repository = new Repository(lookup.repository.orElse(shipped), lookup.cacert);
            var resource = repository.find(name, version);
            try (var content = repository.content(resource)) {
                service.install(
                        content,
                        scope.options(Optional.of(sha256.orElse(resource.sha256())), Optional.of(resource.toString())),
                        user,
                        progress);
            }
        });
    }

    @Operation("Install the JAR file or product archive in the body on all nodes, and return the UPID of the task.")
    @Route("POST /cluster/plugins")
    @Allowed(ROOT_EQUIVALENT)
    public String upload(
            OperationContext context,
            @Field(
                            value = "digest that the file must have",
                            pattern = "[0-9a-fA-F]{64}",
                            rule = "64 hexadecimal digits")
                    Optional<String> sha256,
            Scope scope,
            InputStream body)
            throws IOException {
        var jar = Channels.newInputStream(spool(body));
        try {
            return task(installation(jar, sha256, scope), context);
        } catch (IOException | RuntimeException e) {
            jar.close();
            throw e;
        }
    }

    private static Rollout installation(InputStream jar, Optional<String> sha256, Scope scope) {
        return new Rollout("plugininstall", "", (service, user, progress) -> {
            try (jar) {
                service.install(jar, scope.options(sha256, Optional.empty()), user, progress);
            }
        });
    }

    @Operation("Return all nodes to what they had before the last installation of a plugin.")
    @Route(value = "POST /cluster/plugins/{name}/rollback", view = "task")
    @Command(value = "plugin rollback {name}", view = "follow")
    @Allowed(ROOT_EQUIVALENT)
    public Rollout rollback(
            @Field(value = "symbolic name of the plugin", pattern = NAME, rule = NAME_RULE) String name,
            @Field(DRY_RUN) @Name("dry-run") boolean dryRun) {
        return new Rollout(
                "pluginrollback", name, (service, user, progress) -> service.rollback(name, dryRun, user, progress));
    }

    @Operation("Remove a plugin from all nodes, and restore the built-in bundle that it replaced.")
    @Route(value = "DELETE /cluster/plugins/{name}", view = "task")
    @Command(value = "plugin remove {name}", view = "follow")
    @Allowed(ROOT_EQUIVALENT)
    public Rollout remove(
            @Field(value = "symbolic name of the plugin", pattern = NAME, rule = NAME_RULE) String name,
            @Field(DRY_RUN) @Name("dry-run") boolean dryRun) {
        return new Rollout(
                "pluginremove", name, (service, user, progress) -> service.remove(name, dryRun, user, progress));
    }

    String task(Rollout result, OperationContext context) throws IOException {
        var service = required(ClusterPlugins.class, "plugins");
        var user = context.caller().getName();
        return required(Tasks.class, "tasks")
                .run(result.type, subject(result.plugin), user, log -> result.work.run(service, user, log));
    }

    void follow(Rollout result, OperationContext context)
            throws CommandFailedException, IOException, InterruptedException {
        try {
            result.work.run(
                    required(ClusterPlugins.class, "plugins"),
                    context.caller().getName(),
                    line -> context.console().println(Table.printable(line)));
        } catch (PluginException e) {
            throw new CommandFailedException(Table.printable(String.valueOf(e.getMessage())));
        }
    }

    private <T> T required(Class<T> type, String feature) {
        return demands.find(type).orElseThrow(() -> OperationException.unavailable(feature));
    }

    private static InputStream open(Path file) throws CommandFailedException, IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailedException(file.toAbsolutePath() + " is not a file on this node; check the path");
        }
        if (Files.size(file) > Plugins.MAX_JAR_BYTES) {
            throw new CommandFailedException(
                    file + " is larger than the maximum of " + (Plugins.MAX_JAR_BYTES >> 20) + " MiB");
        }
        return Files.newInputStream(file);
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
                throw new OperationException(
                        OperationException.Kind.TOO_LARGE,
                        "the JAR file has more than " + Plugins.MAX_JAR_BYTES + " bytes");
            }
            if (bytes == 0) {
                throw new OperationException(
                        OperationException.Kind.INVALID,
                        "the request has no body; send the JAR file as application/octet-stream");
            }
            return file;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** A UPID allows fewer characters than a symbolic name. */
    private static String subject(String name) {
        return name.substring(0, Math.min(name.length(), MAX_SUBJECT_CHARS)).replace('_', '-');
    }
}
