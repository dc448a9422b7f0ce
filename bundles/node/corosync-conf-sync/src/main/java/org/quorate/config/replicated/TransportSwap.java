package org.quorate.config.replicated;

import static org.quorate.config.replicated.Polling.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.ClusterTransport;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.replicated.MemberSurvey.Report;
import org.quorate.config.replicated.SwapPlan.Method;
import org.quorate.config.replicated.trial.Trial;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;

/** Carries out a {@link SwapPlan} on the calling thread. The lock of the replicated file orders concurrent swaps. */
@Component
public final class TransportSwap implements ClusterTransport {
    private static final Duration SWITCH_TIMEOUT = Duration.ofSeconds(15);

    /** The members revert after this time if the calling node fails, or if the new transport breaks the ring. */
    private static final Duration WINDOW = Duration.ofSeconds(30);

    private static final String UNCHANGED = "\nnothing was changed";

    private final ActiveConfiguration configuration;
    private final ClusterRing ring;
    private final RingControl control;
    private final ReplicatedTrials trials;
    private final MemberSurvey survey;
    private final SharedFile file;

    /** The rest of a swap, which runs without the lock. */
    private interface Completion {
        String await() throws SwapException, InterruptedException;
    }

    /** Called by the component runtime. */
    @Activate
    public TransportSwap(
            @Reference ActiveConfiguration configuration,
            @Reference ClusterRing ring,
            @Reference RingControl control,
            @Reference ReplicatedTrials trials,
            @Reference MemberSurvey survey) {
        this.configuration = configuration;
        this.ring = ring;
        this.control = control;
        this.trials = trials;
        this.survey = survey;
        this.file = trials.file();
    }

    @Override
    public String swap(String name, boolean force) throws SwapException, InterruptedException {
        if (isDone(name)) {
            return inUse(name);
        }
        Completion completion;
        try (var _ = file.lock("restore quorum first; see 'pvecm explain'")) {
            file.awaitWritable();
            completion = begin(name, force);
        } catch (ConfigurationException e) {
            throw new SwapException(e.getMessage() + UNCHANGED);
        }
        return completion.await();
    }

    private boolean isDone(String name) {
        return !configuration.isOnTrial()
                && runsOn(name)
                && file.shared()
                        .map(shared -> shared.totem().transport().equals(name))
                        .orElse(true);
    }

    private Completion begin(String name, boolean force)
            throws ConfigurationException, SwapException, InterruptedException {
        var running = trials.running();
        if (running.isPresent()) {
            return follow(name, running.get());
        }
        if (isDone(name)) {
            return () -> inUse(name);
        }
        var before = used().orElse(configuration.cluster().totem().transport());
        var members = ring.status().members();
        var offline = configuration.members().nodes().stream()
                .filter(node -> !members.contains(node.nodeId()))
                .map(ResolvedNode::name)
                .toList();
        var reports = ask(name);
        var plan = SwapPlan.of(
                name,
                force,
                new SwapPlan.Facts(file.presentConfiguration(), file.shared(), reports, offline, trials.canBegin()));
        var completion = start(name, before, plan, reports.size() < members.size());
        return offline.isEmpty() || plan.method() == Method.PER_NODE
                ? completion
                : () -> completion.await() + "\nwarning: " + String.join(", ", offline)
                        + " must have this transport and the new corosync.conf to join again; in a cluster without a key, copy that file";
    }

    private Completion start(String name, String before, SwapPlan plan, boolean olderMembers)
            throws ConfigurationException, InterruptedException {
        return switch (plan.method()) {
            case WAIT -> () -> awaitOthersChange(name);
            case WRITE -> write(name, before, plan.next());
            case PER_NODE -> {
                var _ = configuration.replace(plan.next().text(), "corosync.conf");
                yield () -> completePerNode(name, before);
            }
            case TRIAL -> {
                long version = ClusterConfig.of(plan.next()).configVersion();
                try {
                    var trial = trials.beginLocked(plan.next(), WINDOW);
                    yield () -> completeTrial(name, before, trial);
                } catch (ConfigurationException e) {
                    if (!olderMembers || !isAheadOnOlderMember(e, version)) {
                        throw e;
                    }
                    var _ = await(SWITCH_TIMEOUT, () -> !configuration.isOnTrial());
                    yield write(name, before, plan.next());
                }
            }
        };
    }

    /** The same command of release 0.3.0 raises only its node's version. That release reports the version in no other way. */
    private static boolean isAheadOnOlderMember(ConfigurationException refusal, long version) {
        return String.valueOf(refusal.getMessage())
                .matches("(?s).*(it has|was changed to) version " + Long.toUnsignedString(version) + "\\b.*");
    }

    // ---- on trial

    private String completeTrial(String name, String before, Trial trial) throws SwapException, InterruptedException {
        try {
            boolean inTime = await(SWITCH_TIMEOUT, () -> !isRunning(trial) || hasSwitched(name));
            if (!isRunning(trial)) {
                return awaitOthersChange(name);
            }
            if (!inTime) {
                var cause = cause(name);
                trials.abort(trial, cause.lines().findFirst().orElse(cause));
                throw new SwapException(cause + afterReturnTo(before, UNCHANGED));
            }
            trials.confirmSwitched(trial);
            return inUse(name);
        } catch (ConfigurationException e) {
            trials.abort(trial, "it could not be confirmed");
            // A confirmation with an unknown outcome can still arrive, and overrides the revert.
            throw new SwapException(e.getMessage() + afterReturnTo(before, "\nthe ring uses " + before));
        } finally {
            trials.abort(trial, "the command was interrupted");
        }
    }

    /** Waits for the same swap of another caller. */
    private Completion follow(String name, Trial trial) throws SwapException {
        boolean same = configuration.cluster().totem().transport().equals(name);
        if (same && trial.window().equals(WINDOW)) {
            return () -> {
                var _ = await(WINDOW.plus(SWITCH_TIMEOUT), () -> !isRunning(trial));
                return awaitOthersChange(name);
            };
        }
        if (runsOn(name)) {
            return () -> inUse(name) + "\nwarning: a change of corosync.conf awaits confirmation";
        }
        throw new SwapException("a change of corosync.conf awaits confirmation; run 'pvecm config confirm' or"
                + " 'pvecm config revert' first" + UNCHANGED);
    }

    private boolean isRunning(Trial trial) {
        return trials.running().filter(running -> running.id() == trial.id()).isPresent();
    }

    private String awaitOthersChange(String name) throws SwapException, InterruptedException {
        if (!file.presentConfiguration().totem().transport().equals(name)) {
            throw new SwapException(trials.lastOutcome().orElse("corosync.conf was changed at the same time"));
        }
        if (!await(SWITCH_TIMEOUT, () -> hasSwitched(name))) {
            throw new SwapException(cause(name) + "\ncorosync.conf selects " + name
                    + " already; to cancel that, swap to the transport that is in use");
        }
        return inUse(name);
    }

    // ---- without a trial

    private Completion write(String name, String before, CorosyncConf next)
            throws ConfigurationException, InterruptedException {
        long version = ClusterConfig.of(next).configVersion();
        file.check(next);
        file.write(next);
        return () -> {
            if (await(SWITCH_TIMEOUT, () -> hasVersion(version) && hasSwitched(name))) {
                return inUse(name);
            }
            var cause = cause(name);
            try (var _ = file.lock()) {
                var present = file.presentConfiguration();
                if (present.configVersion() == version && !before.equals(name)) {
                    file.write(SwapPlan.selecting(present.document(), before, version));
                }
            } catch (ConfigurationException e) {
                throw new SwapException(cause + "\n" + e.getMessage() + "\ncorosync.conf still selects " + name);
            }
            throw new SwapException(cause + afterReturnTo(before, "\ncorosync.conf selects " + before + " again"));
        };
    }

    private String completePerNode(String name, String before) throws SwapException, InterruptedException {
        if (await(SWITCH_TIMEOUT, () -> runsOn(name))) {
            return inUse(name);
        }
        var problem = control.checkTransport(name);
        if (problem.isEmpty()) {
            return name + " is on standby alongside " + before
                    + ": the nodes do not share one corosync.conf, so run this command on every node";
        }
        var own = configuration.cluster();
        try {
            var _ = configuration.replace(
                    SwapPlan.selecting(own.document(), before, own.configVersion())
                            .text(),
                    "corosync.conf");
        } catch (ConfigurationException e) {
            throw new SwapException(problem.get() + "\n" + e.getMessage() + "\ncorosync.conf still selects " + name);
        }
        throw new SwapException(problem.get() + "\ncorosync.conf selects " + before
                + " again; compare totem.config_version with the other nodes");
    }

    // ---- the state of the cluster

    private Map<String, Report> ask(String name) throws InterruptedException {
        var reports = new TreeMap<String, Report>();
        survey.ask(MemberSurvey.Question.TRANSPORT, name, ring.status().members())
                .forEach((node, report) -> reports.put(trials.names(List.of(node)), report));
        return reports;
    }

    /** Prefers what a node reports about itself to what this node observes. */
    private String cause(String name) throws InterruptedException {
        var observed = control.pendingChange()
                .or(() -> configuration.refused().stream().findFirst())
                .orElse("the ring has not switched within " + SWITCH_TIMEOUT.toSeconds() + " s");
        var reported = ask(name).entrySet().stream()
                .filter(report -> !report.getValue().problem().isEmpty())
                .map(report -> report.getKey() + ": " + report.getValue().problem())
                .collect(Collectors.joining("\n"));
        return reported.isEmpty() ? observed : reported;
    }

    private String afterReturnTo(String before, String success) throws InterruptedException {
        return await(SWITCH_TIMEOUT, () -> !configuration.isOnTrial() && hasSwitched(before))
                ? success
                : "\nthe ring has not returned to " + before + " yet; see 'quorate config status' on each node";
    }

    private Optional<String> used() {
        return ring.status().transport();
    }

    private boolean runsOn(String name) {
        return configuration.cluster().totem().transport().equals(name) && used().equals(Optional.of(name));
    }

    private boolean hasSwitched(String name) {
        return runsOn(name) && control.pendingChange().isEmpty();
    }

    private boolean hasVersion(long version) {
        return Long.compareUnsigned(configuration.cluster().configVersion(), version) >= 0;
    }

    private static String inUse(String name) {
        return name + " is in use";
    }
}
