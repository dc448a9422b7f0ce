package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ConfigurationException;
import org.quorate.config.readdress.Provisional;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/** Replaces a {@linkplain Provisional provisional} {@code corosync.conf} with its completed version, as soon as this node can write. */
@Component(
        service = {},
        immediate = true)
public final class MoveCompletion {
    private static final System.Logger LOG = System.getLogger(MoveCompletion.class.getName());
    private static final Duration DELAY = Duration.ofSeconds(1);

    private final ActiveConfiguration configuration;
    private final ClusterTree tree;
    private final SharedFile file;
    private final ScheduledExecutorService worker =
            Supervised.executor(Thread.ofVirtual().name("quorate-readdress").factory());
    private final DelayedTask attempt = new DelayedTask(worker, DELAY, this::complete);

    // Of the worker.
    private String lastFailure = "";

    /** Called by the component runtime. */
    @Activate
    public MoveCompletion(
            @Reference ActiveConfiguration configuration,
            @Reference ClusterTree tree,
            @Reference ReplicatedTrials trials) {
        this.configuration = configuration;
        this.tree = tree;
        this.file = trials.file();
    }

    @Reference(updated = "changed")
    void changed(ActiveConfiguration unused) {
        if (isProvisional()) {
            attempt.request();
        }
    }

    @Deactivate
    void close() {
        worker.shutdownNow();
    }

    private boolean isProvisional() {
        return Provisional.is(configuration.cluster().document());
    }

    private void complete() {
        try {
            if (!configuration.isOnTrial() && Splits.isCurrent(tree) && isDue()) {
                publish();
            }
        } catch (ConfigurationException e) {
            var failure = String.valueOf(e.getMessage());
            if (!failure.equals(lastFailure)) {
                LOG.log(Level.WARNING, "cannot complete the move to new addresses yet: {0}", failure);
            }
            lastFailure = failure;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        }
        if (isProvisional()) {
            attempt.request();
        }
    }

    private void publish() throws ConfigurationException, InterruptedException {
        try (var _ = file.lock()) {
            file.awaitWritable();
            if (isDue()) {
                var next = Provisional.completed(file.present());
                file.check(next);
                file.write(next);
            }
        }
    }

    /** Returns whether the newest file is provisional. Another replicated file with its version has a change that must not be lost. */
    private boolean isDue() throws ConfigurationException {
        var present = file.presentConfiguration();
        if (!Provisional.is(present.document())) {
            return false;
        }
        if (file.shared()
                .filter(shared -> !present.isNewerThan(shared)
                        && !shared.document().text().equals(present.document().text()))
                .isPresent()) {
            throw SharedFile.refused(
                    "has a change that this node's file lacks", Splits.remedy(present.configVersion()));
        }
        return true;
    }
}
