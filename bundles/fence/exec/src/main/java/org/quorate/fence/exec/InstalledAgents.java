package org.quorate.fence.exec;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.Map;
import java.util.TreeMap;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.node.demand.FenceAgentSource;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.threads.Supervised;

/** Has each agent of a folder as a service, as long as its program is there. Agents in bundles of their own go before it. */
@Component(
        name = "org.quorate.fence.exec",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = FenceAgentSource.class)
@Designate(ocd = InstalledAgents.Config.class)
public final class InstalledAgents implements FenceAgentSource {
    private static final System.Logger LOG = System.getLogger(InstalledAgents.class.getName());
    private static final String PROGRAMS = "fence_*";

    /** Of two agents with a name, the one with the higher ranking is used; 0 is usual. */
    private static final int RANKING = -100;

    @ObjectClassDefinition(name = "External fence agents")
    @interface Config {
        @AttributeDefinition(
                name = "Folder",
                description =
                        "Directory of the fence agent programs. Agents that are installed later are detected too.")
        String folder() default "/usr/sbin";
    }

    private final BundleContext context;
    private final Path folder;
    private final WatchService watch;
    private final Thread worker;

    // Used by the worker while it runs.

    private final Map<Path, ServiceRegistration<FenceAgent>> agents = new TreeMap<>();

    /** Registers the installed agents before it returns, then watches the directory. */
    @Activate
    public InstalledAgents(BundleContext context, Config config) throws IOException {
        this(context, Path.of(config.folder()));
    }

    InstalledAgents(BundleContext context, Path folder) throws IOException {
        this.context = context;
        this.folder = folder;
        watch = folder.getFileSystem().newWatchService();
        try {
            folder.register(watch, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
            find();
        } catch (IOException _) {
            warn();
        }
        worker = Thread.ofVirtual().name("quorate-fence-agents").start(Supervised.restarting(this::follow));
    }

    @Deactivate
    void close() throws IOException, InterruptedException {
        watch.close();
        worker.join();
    }

    private void follow() {
        try {
            while (true) {
                var key = watch.take();
                key.pollEvents(); // whatever it was, all is looked at
                key.reset();
                find();
            }
        } catch (ClosedWatchServiceException | InterruptedException e) {
            // The bundle stops, and its services are gone with it.
        } catch (IOException _) {
            warn();
        }
    }

    private void warn() {
        LOG.log(
                Level.WARNING,
                "fence agents: cannot list {0}; correct the setting ''folder'' of org.quorate.fence.exec",
                folder);
    }

    private void find() throws IOException {
        var gone = new TreeMap<>(agents);
        try (var programs = Files.newDirectoryStream(folder, PROGRAMS)) {
            for (var program : programs) {
                if (Files.isExecutable(program)) {
                    gone.remove(program);
                    agents.computeIfAbsent(program, this::register);
                }
            }
        }
        gone.forEach((program, registration) -> {
            registration.unregister();
            agents.remove(program);
        });
    }

    private ServiceRegistration<FenceAgent> register(Path program) {
        Dictionary<String, Object> properties = new Hashtable<>();
        properties.put(FenceAgent.NAME, program.getFileName().toString());
        properties.put("service.ranking", RANKING);
        properties.put(
                FenceAgent.CHECKS_REQUIRED, true); // metadata marks parameters as required that have alternatives
        return context.registerService(FenceAgent.class, new ProgramAgent(program), properties);
    }
}
