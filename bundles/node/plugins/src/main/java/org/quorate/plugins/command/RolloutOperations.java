package org.quorate.plugins.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.Demands;
import org.quorate.plugin.PluginException;
import org.quorate.plugin.Plugins;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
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

    /** The work of a rollout. */
    public interface Work {
        /** Blocks until all nodes have the change, or have rolled it back. */
        void run(Plugins service, String user, Consumer<String> progress)
                throws PluginException, IOException, InterruptedException;
    }

    /** A rollout that has not begun, with the type of its task. */
    public record Rollout(String type, String plugin, Work work) {}

    private final NodeHome home;
    private final Demands demands;

    /** Creates the operations. */
    @Activate
    public RolloutOperations(@Reference NodeHome home, @Reference Demands demands) {
        this.home = home;
        this.demands = demands;
    }

    @Operation("Install or replace a plugin on all nodes, one node at a time.")
    @Command("plugin install {file}")
    public void install(
            OperationContext context,
            @Field(value = "path of the JAR file on this node", longest = 4096) String file,
            @Field("SHA-256 digest that the file must have") @Default(ANY_DIGEST) String sha256)
            throws CommandFailedException, InterruptedException {
        try (var jar = open(Path.of(file))) {
            follow(installation(jar, Optional.of(sha256).filter(given -> !given.equals(ANY_DIGEST))), context);
        } catch (IOException | InvalidPathException e) {
            throw new CommandFailedException("cannot read " + file + ": " + e);
        }
    }

    @Operation("Install the JAR file in the body on all nodes, and return the UPID of the task.")
    @Route("POST /cluster/plugins")
    @Allowed(ROOT_EQUIVALENT)
    public String upload(
            OperationContext context,
            @Field(
                            value = "digest that the file must have",
                            pattern = "[0-9a-fA-F]{64}",
                            rule = "64 hexadecimal digits")
                    Optional<String> sha256,
            InputStream body)
            throws IOException {
        var jar = Channels.newInputStream(spool(body));
        try {
            return task(installation(jar, sha256), context);
        } catch (IOException | RuntimeException e) {
            jar.close();
            throw e;
        }
    }

    private static Rollout installation(InputStream jar, Optional<String> sha256) {
        return new Rollout("plugininstall", "", (service, user, progress) -> {
            try (jar) {
                service.install(jar, sha256, user, progress);
            }
        });
    }

    @Operation("Return all nodes to what they had before the last installation of a plugin.")
    @Route(value = "POST /cluster/plugins/{name}/rollback", view = "task")
    @Command(value = "plugin rollback {name}", view = "follow")
    @Allowed(ROOT_EQUIVALENT)
    public Rollout rollback(
            @Field(value = "symbolic name of the plugin", pattern = NAME, rule = NAME_RULE) String name) {
        return new Rollout("pluginrollback", name, (service, user, progress) -> service.rollback(name, user, progress));
    }

    @Operation("Remove a plugin from all nodes, and restore the built-in bundle that it replaced.")
    @Route(value = "DELETE /cluster/plugins/{name}", view = "task")
    @Command(value = "plugin remove {name}", view = "follow")
    @Allowed(ROOT_EQUIVALENT)
    public Rollout remove(@Field(value = "symbolic name of the plugin", pattern = NAME, rule = NAME_RULE) String name) {
        return new Rollout("pluginremove", name, (service, user, progress) -> service.remove(name, user, progress));
    }

    String task(Rollout result, OperationContext context) throws IOException {
        var service = required(Plugins.class, "plugins");
        var user = context.caller().getName();
        return required(Tasks.class, "tasks")
                .run(result.type, subject(result.plugin), user, log -> result.work.run(service, user, log));
    }

    void follow(Rollout result, OperationContext context)
            throws CommandFailedException, IOException, InterruptedException {
        try {
            result.work.run(
                    required(Plugins.class, "plugins"),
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
            throw new CommandFailedException(
                    file.toAbsolutePath() + " is not a file on this node; check the path of the JAR file");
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
