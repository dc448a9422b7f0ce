package org.quorate.shell.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.SessionVariables;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Field;
import org.quorate.threads.Supervised;

/** Replaces bundles when their JAR files change. It runs the update command, so that the same checks and the same audit apply. */
@Component
public final class BundleWatchOperations implements OperationProvider {
    private static final System.Logger LOG = System.getLogger(BundleWatchOperations.class.getName());
    private static final Duration POLL = Duration.ofMillis(500);
    private static final String NAME = "\\w[\\w.-]*";
    private static final String ARTIFACT = NAME + ":" + NAME + ":" + NAME;

    /** A watched bundle, with the outcome of the last change of its file. */
    public record Row(String bundle, String file, String state, String detail) implements Reply {}

    private static final class Watch {
        private final String bundle;
        private final WatchedJar jar;
        private final String user;
        private volatile Row row;

        Watch(String bundle, Path file, String user) {
            this.bundle = bundle;
            this.user = user;
            jar = new WatchedJar(file);
            row = new Row(bundle, file.toString(), "watching", "");
        }
    }

    private final BundleContext context;
    private final CommandProcessor processor;
    private final Map<String, Watch> watches = new ConcurrentSkipListMap<>();
    private @Nullable ScheduledExecutorService timer;

    /** Starts no thread until a bundle is watched. */
    @Activate
    public BundleWatchOperations(BundleContext context, @Reference CommandProcessor processor) {
        this.context = context;
        this.processor = processor;
    }

    /** An update that is running completes, because it may be what stops this component. */
    @Deactivate
    synchronized void close() {
        watches.clear();
        stopIfIdle();
    }

    @Operation("""
            List the watched bundles, or replace a bundle on this node whenever its JAR file changes.
            Without FILE, the file is the bundle's artifact in the local Maven repository. Each change passes the checks of \
            'quorate bundle update'. A watch lasts until the node or its shell bundle restarts.""")
    @Command("bundle watch {bundle} {file}")
    public List<Row> watch(
            OperationContext caller,
            @Field("id or symbolic name") Optional<String> bundle,
            @Field(
                            value = "absolute path of the JAR file",
                            pattern = "/[^\\x00\\n]*",
                            rule = "an absolute path",
                            longest = 4096)
                    Optional<String> file,
            @Field(
                            value = "GROUP:ARTIFACT:VERSION (default: from the bundle's pom.properties)",
                            pattern = ARTIFACT,
                            rule = "GROUP:ARTIFACT:VERSION")
                    Optional<String> artifact,
            @Field(
                            value = "local Maven repository (default: ~/.m2/repository of the node's user)",
                            pattern = "/[^\\x00\\n]*",
                            rule = "an absolute path",
                            longest = 4096)
                    Optional<String> repository,
            @Field("stop watching the bundle, or all bundles") boolean remove)
            throws CommandFailedException, IOException {
        boolean maven = artifact.isPresent() || repository.isPresent();
        if ((file.isPresent() && maven) || ((file.isPresent() || maven) && (remove || bundle.isEmpty()))) {
            throw new CommandFailedException(
                    "bundle watch: give a bundle with only one of FILE, the Maven options and --remove");
        }
        if (remove) {
            remove(bundle);
        } else if (bundle.isPresent()) {
            var found = BundleChanges.find(context, bundle.get());
            var jar = file.isPresent() ? Path.of(file.get()) : inRepository(found, artifact, repository);
            if (!Files.isRegularFile(jar) || !Files.isReadable(jar)) {
                throw new CommandFailedException(
                        "bundle watch: cannot read " + jar + "; build the bundle first, or name its JAR file");
            }
            add(new Watch(
                    String.valueOf(found.getSymbolicName()),
                    jar,
                    caller.caller().getName()));
        }
        return watches.values().stream().map(watch -> watch.row).toList();
    }

    private static Path inRepository(Bundle bundle, Optional<String> artifact, Optional<String> repository)
            throws CommandFailedException, IOException {
        return WatchedJar.inRepository(
                repository.map(Path::of).orElse(Path.of(System.getProperty("user.home"), ".m2/repository")),
                artifact.isPresent() ? artifact.get() : artifactOf(bundle));
    }

    private static String artifactOf(Bundle bundle) throws CommandFailedException, IOException {
        var entries = bundle.findEntries("META-INF/maven", "pom.properties", true);
        var found = entries == null ? List.<URL>of() : Collections.list(entries);
        if (found.size() == 1) {
            var pom = new Properties();
            try (var input = found.getFirst().openStream()) {
                pom.load(input);
            }
            var artifact = Stream.of("groupId", "artifactId", "version")
                    .map(key -> pom.getProperty(key, ""))
                    .collect(Collectors.joining(":"));
            if (artifact.matches(ARTIFACT)) {
                return artifact;
            }
        }
        throw new CommandFailedException("bundle watch: " + bundle.getSymbolicName()
                + " does not name one Maven artifact; give its JAR file, or --artifact GROUP:ARTIFACT:VERSION");
    }

    private synchronized void add(Watch watch) {
        watches.put(watch.bundle, watch);
        if (timer == null) {
            // Gogo's streams are inherited, and those of the calling session will be closed.
            timer = Supervised.executor(Thread.ofPlatform()
                    .daemon()
                    .name("quorate-bundle-watch")
                    .inheritInheritableThreadLocals(false)
                    .factory());
            var _ = timer.scheduleWithFixedDelay(this::poll, POLL.toMillis(), POLL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private synchronized void remove(Optional<String> bundle) throws CommandFailedException {
        if (bundle.isEmpty()) {
            watches.clear();
        } else if (watches.remove(bundle.get()) == null
                && watches.remove(String.valueOf(
                                BundleNames.find(context, bundle.get()).getSymbolicName()))
                        == null) {
            throw new CommandFailedException("bundle watch: " + bundle.get()
                    + " is not watched; 'quorate bundle watch' lists the watched bundles");
        }
        stopIfIdle();
    }

    private void stopIfIdle() {
        if (timer != null && watches.isEmpty()) {
            timer.shutdown();
            timer = null;
        }
    }

    private void poll() {
        watches.values().stream().filter(watch -> watch.jar.poll()).forEach(this::update);
    }

    private void update(Watch watch) {
        var file = watch.jar.file().toString();
        try (var session = processor.createSession(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream())) {
            session.put(SessionVariables.USER, watch.user);
            if (!(session.get("bundle:update") instanceof Function update)) {
                throw new CommandFailedException("the plugin manager is not running; see 'quorate bundle diag'");
            }
            update.execute(session, new ArrayList<>(List.of(watch.bundle, file)));
            watch.row =
                    new Row(watch.bundle, file, "updated", "at " + Instant.now().truncatedTo(ChronoUnit.SECONDS));
            LOG.log(System.Logger.Level.INFO, "bundle watch: replaced {0} with {1}", watch.bundle, file);
        } catch (Exception e) {
            watch.row = new Row(watch.bundle, file, "failed", String.valueOf(e.getMessage()));
            LOG.log(System.Logger.Level.WARNING, "bundle watch: {0} was not applied: {1}", file, e.getMessage());
        }
    }
}
