package org.quorate.events.service;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.observe.FileTracker;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeProblem;

/** Records changes of the configuration and failures of the store. It polls, so that it adds nothing to the write path. */
@Component(immediate = true)
public final class ConfigObserver {
    private static final long POLL_SECONDS = 2;
    private static final String COROSYNC_CONF = "corosync.conf";
    private static final List<String> FILES = List.of(
            COROSYNC_CONF,
            "datacenter.cfg",
            "storage.cfg",
            "status.cfg",
            "user.cfg",
            "domains.cfg",
            "ha/resources.cfg",
            "ha/rules.cfg",
            "ha/groups.cfg",
            "ha/fence.cfg");

    private final Recorder log;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-events-config").factory());

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterTree tree;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ActiveConfiguration configuration;

    // Confined to the timer.
    private final FileTracker contents = new FileTracker();
    private @Nullable Long version;
    private List<String> refused = List.of();
    private String storeProblem = "";
    private long storeFailedNanos;

    /** Starts polling. */
    @Activate
    public ConfigObserver(@Reference Recorder log) {
        this.log = log;
        timer.scheduleWithFixedDelay(this::poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
    }

    private void poll() {
        if (log.isNodeStopping()) {
            return;
        }
        var files = tree;
        if (files != null) {
            FILES.forEach(path -> pollFile(files, path));
            pollStore(files);
        }
        var active = configuration;
        if (active != null) {
            pollApplied(active);
        }
    }

    private void pollFile(ClusterTree files, String path) {
        try {
            contents.observe(path, Optional.of(files.content(path))).ifPresent(log::record);
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT) { // any other failure says nothing about the file
                contents.observe(path, Optional.empty()).ifPresent(log::record);
            }
        }
    }

    private void pollApplied(ActiveConfiguration active) {
        long now = active.cluster().configVersion();
        if (version != null && version != now) {
            var text = Long.toUnsignedString(now);
            log.record(Occurrence.of(
                            EventTypes.CONFIG_APPLIED, Severity.INFO, "corosync.conf version " + text + " is in use")
                    .with("version", text));
        }
        version = now;
        var reasons = active.refused();
        if (!reasons.isEmpty() && !reasons.equals(refused)) {
            log.record(Occurrence.of(
                            EventTypes.CONFIG_REFUSED, Severity.WARNING, "corosync.conf is not applied completely")
                    .withReason(String.join("; ", reasons)));
        }
        refused = reasons;
    }

    private void pollStore(ClusterTree files) {
        var problem = files.problems().stream()
                .filter(each -> each.nodeId() == log.localId() && each.kind().startsWith("store-"))
                .findFirst();
        var kind = problem.map(TreeProblem::kind).orElse("");
        if (kind.equals(storeProblem)) {
            return;
        }
        if (problem.isPresent()) {
            storeFailedNanos = storeProblem.isEmpty() ? System.nanoTime() : storeFailedNanos;
            log.record(Occurrence.of(EventTypes.STORE_FAILED, Severity.ERROR, "the store has failed")
                    .withReason(problem.get().message())
                    .with("kind", kind));
        } else {
            log.record(Occurrence.of(EventTypes.STORE_RECOVERED, Severity.INFO, "the store works again")
                    .with(EventTypes.DURATION, (System.nanoTime() - storeFailedNanos) / 1_000_000));
        }
        storeProblem = kind;
    }
}
