package org.quorate.health.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.ServiceState;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.health.files.FilesCheck;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterStatus;

/** Checks the HA configuration and services, and that the nodes that run services can be fenced. */
@Component(property = HealthCheck.NAME + "=ha")
@OnDemand(Subsystem.HA)
public final class HaCheck implements HealthCheck {
    /** The check of the files cuts longer messages. */
    private static final int COMPARED_CHARS = 300;

    /** Matches the reasons for which a node does not reach the disks of a guest. */
    private static final Pattern DISK_PROBLEM =
            Pattern.compile("shared storage|the storage of|replica|belongs to the host");

    private static final Pattern STARTUP_FENCING = Pattern.compile("waiting for startup fencing of ([^;]+)");

    private static final String NO_WATCHDOG = "\\S+ takes no services, ";

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public HaCheck(@Reference Demands demands) {
        this.demands = demands;
    }

    @Override
    public List<Finding> check() {
        var service = demands.find(HighAvailability.class).orElse(null);
        if (service == null) {
            return List.of(); // see FeatureCheck
        }
        var reported = demands.find(FilesCheck.class).map(FilesCheck::check).orElse(List.of());
        var withoutHa = demands.find(ClusterStatus.class).map(values -> NodeFeatures.membersWithout(values, "ha"));
        return without(reported, findings(service.status(), withoutHa.orElse(Set.of())));
    }

    /** Omits the errors in the HA files that the check of the files has reported. */
    static List<Finding> without(List<Finding> reported, List<Finding> findings) {
        var known = reported.stream().map(HaCheck::beginning).collect(Collectors.toSet());
        return findings.stream()
                .filter(finding -> !known.contains(beginning(finding)))
                .toList();
    }

    private static String beginning(Finding finding) {
        return finding.message().substring(0, Math.min(finding.message().length(), COMPARED_CHARS));
    }

    static List<Finding> findings(HaStatus status) {
        return findings(status, Set.of());
    }

    private static List<Finding> findings(HaStatus status, Set<String> withoutHa) {
        var findings = new ArrayList<Finding>();
        if (!status.problem().isEmpty()) {
            // One finding for each line of a file, because a long message is cut.
            for (var problem : status.problem().split("; (?=ha/[a-z]+\\.cfg: line |" + NO_WATCHDOG + ")", -1)) {
                findings.add(
                        problem.matches("(?s)" + NO_WATCHDOG + ".*")
                                ? Findings.split(
                                        Severity.WARNING,
                                        true,
                                        problem,
                                        "repair the device, or clear the setting 'watchdog' of org.quorate.ha on that node")
                                : Finding.ofNode(
                                        Severity.WARNING,
                                        problem,
                                        "resolve the cause that the message names, then check 'quorate ha status'"));
            }
        }
        for (var service : status.services()) {
            if (withoutHa.contains(service.node())
                    && (service.state() == ServiceState.FREEZE || service.state() == ServiceState.FENCE)) {
                findings.add(Finding.ofCluster(
                        Severity.CRITICAL,
                        "service " + service.id() + " is not monitored, because " + service.node()
                                + " does not run the feature ha",
                        "run 'quorate feature enable ha' on " + service.node()));
            } else if (service.problem().endsWith("is still starting")) {
                findings.add(Finding.ofCluster(
                        Severity.WARNING, "service " + service.id() + ": " + service.problem(), "try again shortly"));
            } else {
                ofService(service).ifPresent(findings::add);
            }
        }
        var busy = status.services().stream()
                .filter(service -> service.state() == ServiceState.STARTED)
                .map(HaService::node)
                .collect(Collectors.toSet());
        var unfenced = status.nodes().stream()
                .filter(node -> node.fencing() == HaNode.Fencing.NONE
                        && node.state() == HaNode.State.ONLINE
                        && busy.contains(node.name()))
                .map(HaNode::name)
                .toList();
        if (!unfenced.isEmpty() && status.nodes().size() > 1) {
            findings.add(
                    Finding.ofCluster(
                            Severity.WARNING,
                            String.join(", ", unfenced)
                                    + " cannot be fenced, so the services there are not recovered after a failure",
                            "run 'quorate fence check'; add a fence device to ha/fence.cfg, or set 'watchdog' of org.quorate.ha"));
        }
        status.nodes().stream()
                .filter(node -> node.state() == HaNode.State.MAINTENANCE)
                .forEach(node -> findings.add(Finding.ofCluster(
                        Severity.INFO,
                        node.name() + " is in maintenance mode",
                        "afterwards, run 'quorate ha maintenance disable " + node.name() + "'")));
        return findings;
    }

    /** Returns the remedy for a service that waits for startup fencing; empty for any other. */
    private static Optional<String> startupRemedy(HaService service) {
        var waiting = STARTUP_FENCING.matcher(service.problem());
        if (!waiting.find()) {
            return Optional.empty();
        }
        var nodes = waiting.group(1);
        return Optional.of("restore the connection to " + nodes + "; or power " + nodes
                + " off, then run 'quorate fence ack " + nodes.replace(", ", "' and 'quorate fence ack ") + "'");
    }

    private static String recoveryRemedy(HaService service) {
        if (service.id().matches("(vm|ct):.*")
                && DISK_PROBLEM.matcher(service.problem()).find()) {
            return "start " + service.node() + " or another node that has its disks; to prevent this,"
                    + " use shared storage, or replicate a VM's disks with 'pvesr'";
        }
        return "start a node that may run it, end its maintenance, or change the service's group in ha/groups.cfg"
                + " or its rules in ha/rules.cfg";
    }

    private static Optional<Finding> ofService(HaService service) {
        var name = "service " + service.id();
        var cause = service.problem().isEmpty() ? "" : ": " + service.problem();
        return Optional.ofNullable(
                switch (service.state()) {
                    case ERROR ->
                        Finding.ofCluster(
                                Severity.CRITICAL,
                                name + " is in the state error" + cause,
                                "repair the cause, run 'quorate ha set " + service.id()
                                        + " state=disabled', and when it has stopped, set state=started");
                    case FENCE ->
                        Finding.ofCluster(
                                Severity.CRITICAL,
                                name + " waits until " + service.node() + " is fenced" + cause,
                                "if fencing does not complete, power " + service.node()
                                        + " off, then run 'quorate fence ack " + service.node() + "'");
                    case RECOVERY ->
                        Finding.ofCluster(
                                Severity.CRITICAL,
                                name + " is not running" + cause,
                                startupRemedy(service).orElseGet(() -> recoveryRemedy(service)));
                    case IGNORED -> null;
                    case REQUEST_START, STARTED, REQUEST_STOP, STOPPED, RELOCATE, FREEZE ->
                        cause.isEmpty()
                                ? null
                                : Finding.ofCluster(
                                        Severity.WARNING,
                                        name + cause,
                                        startupRemedy(service)
                                                .orElse("see 'quorate ha status' and the log of the service's node"));
                });
    }
}
