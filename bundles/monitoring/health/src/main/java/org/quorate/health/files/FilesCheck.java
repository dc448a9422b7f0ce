package org.quorate.health.files;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.containment.PluginOrigin;
import org.quorate.health.Finding;
import org.quorate.node.mode.PassiveMode;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileChecks;
import org.quorate.spi.files.FileProblem;
import org.quorate.spi.health.HealthCheck;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/** Reports the problems that the {@link FileCheck} services find. */
@Component(
        immediate = true,
        service = {HealthCheck.class, FileChecks.class, FilesCheck.class},
        property = HealthCheck.NAME + "=files")
public final class FilesCheck implements HealthCheck, FileChecks {
    /** Combines a burst of changes into one pass, and lets an editor finish writing. */
    private static final long DELAY_MILLIS = 500;

    private static final System.Logger LOG = System.getLogger(FilesCheck.class.getName());

    private final ScheduledThreadPoolExecutor worker = Supervised.executor(
            Thread.ofPlatform().name("quorate-file-checks").daemon().factory());
    private final FileWatcher watcher;

    /** Called by the component runtime. */
    @Activate
    public FilesCheck(@Reference ClusterTree tree) {
        worker.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy()); // a watch can fire after the stop
        watcher = new FileWatcher(
                tree,
                task -> {
                    var _ = worker.schedule(task, DELAY_MILLIS, TimeUnit.MILLISECONDS);
                },
                LOG::log);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addCheck(FileCheck check, Map<String, ?> properties) {
        if (PassiveMode.isBelowProxmox() && PluginOrigin.of(check).builtIn()) {
            return; // these checks report what Quorate would ignore, but Proxmox VE interprets the files
        }
        watcher.add(Objects.requireNonNull(properties.get("service.id")), check);
    }

    void removeCheck(Map<String, ?> properties) {
        watcher.remove(Objects.requireNonNull(properties.get("service.id")));
    }

    /** Closes the watches on the worker, after a pass that is under way. */
    @Deactivate
    void stop() {
        worker.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        worker.execute(watcher::close);
        worker.shutdown();
    }

    @Override
    public Optional<List<FileProblem>> check(String path, byte[] content) throws InterruptedException {
        return watcher.check(path, content);
    }

    @Override
    public List<Finding> check() {
        return watcher.findings();
    }
}
