package org.quorate.cli.originals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.migrate.OriginalStack;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.NameResolver;
import org.quorate.health.Severity;
import org.quorate.health.checks.OfflineChecks;
import org.quorate.health.report.HealthReport;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.netcheck.host.Bonds;
import org.quorate.quorum.QuorumStatus;

/** Examines a host that runs corosync and pmxcfs. It only reads, takes no lock, and starts no node. */
public final class HostExamination {
    private static final String CONVERSION = "conversion";

    private final Path root;
    private final OriginalStack stack;
    private final boolean proxmox;
    private final Findings findings;

    /** Prepares one examination of the installation below a root directory. */
    public HostExamination(Path root, OriginalStack stack) {
        this.root = root;
        this.stack = stack;
        proxmox = stack.hasProxmox();
        findings = new Findings(proxmox);
    }

    /** Runs the checks, with the bundles of a distribution. What cannot be read is a finding. */
    public HealthReport run(Path distribution) throws IOException, InterruptedException {
        boolean privileged =
                Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        findings.add(
                "host",
                Severity.INFO,
                "examined corosync and pmxcfs on this host, without a Quorate node; nothing was changed",
                "run the command on each host, because each sees only its own links; for a Quorate node, give --home DIR");
        if (stack.isPmxcfsStopped()) {
            findings.add(
                    "filesystem",
                    Severity.CRITICAL,
                    "pmxcfs is not running, so /etc/pve is not available",
                    "see 'journalctl -u pve-cluster', and run 'systemctl start pve-cluster'");
        } else if (stack.isPmxcfsStalled()) {
            findings.add(
                    "filesystem",
                    Severity.CRITICAL,
                    "pmxcfs does not respond, so programs that use /etc/pve hang",
                    "see 'journalctl -u pve-cluster', and run 'systemctl restart pve-cluster'");
        }
        var contents = new FileExamination(findings);
        var files = contents.read(stack.database());
        if (!Files.notExists(stack.configuration()) || files.containsKey("corosync.conf")) {
            cluster(files, privileged);
        } else {
            findings.add(
                    "quorum",
                    Severity.INFO,
                    stack.configuration() + " does not exist, so this host is standalone",
                    "none is needed, unless it should belong to a cluster");
        }
        contents.check(distribution, files, proxmox);
        if (privileged) {
            conversion();
        } else {
            findings.addNeedsRoot(CONVERSION, "whether this host can be converted");
        }
        return findings.report();
    }

    private void cluster(Map<String, byte[]> files, boolean privileged) throws IOException {
        var configuration = new ConfigurationExamination(stack.configuration(), findings);
        var ring = new RingExamination(stack, new Bonds(root.resolve("sys/class/net")), findings);
        var config = configuration.load();
        var status = ring.status(config, privileged);
        var members = config.flatMap(valid -> configuration.members(valid, status.map(QuorumStatus::localNodeId)));
        if (config.isEmpty() || members.isEmpty()) {
            status.ifPresent(ring::withoutConfiguration);
            findings.add(
                    "links",
                    Severity.WARNING,
                    "links and bonds are not examined without a valid corosync.conf",
                    "resolve the findings of the check 'configuration' first");
            return;
        }
        if (status.isPresent()) {
            ring.votes(status.get(), config.get(), members.get());
            ring.links(status.get(), config.get(), members.get());
        }
        ring.bonds(members.get());
        if (!files.isEmpty()) {
            ringNetwork(config.get(), members.get(), files);
        }
    }

    /** As in pmxcfs, the management address is the host name's first one that is not loopback. */
    private void ringNetwork(ClusterConfig config, ClusterMembers members, Map<String, byte[]> files)
            throws IOException {
        NameResolver.system().resolve(NodeLocation.hostName()).stream()
                .filter(address -> !address.isLoopbackAddress())
                .findFirst()
                .ifPresent(management -> findings.addAll(
                        "ring-network", OfflineChecks.ringNetwork(members, config.totem(), management, files)));
    }

    private void conversion() {
        try {
            var preflight = stack.preflight();
            for (var warning : preflight.warnings()) {
                findings.addText(CONVERSION, Severity.INFO, "", warning, "plan for this before a conversion");
            }
            for (var obstacle : preflight.obstacles()) {
                findings.addText(CONVERSION, Severity.WARNING, "", obstacle, "resolve this before a conversion");
            }
            if (preflight.obstacles().isEmpty()) {
                findings.add(
                        CONVERSION,
                        Severity.INFO,
                        "this host can be converted to Quorate",
                        proxmox
                                ? "to convert it, run 'apt install quorate-pve'"
                                : "to convert it, install the package quorate, and run 'quorate migrate'");
            } else {
                findings.add(
                        CONVERSION,
                        Severity.WARNING,
                        "this host cannot be converted to Quorate now",
                        "to convert it, first resolve the warnings of the checks 'configuration', 'files' and 'conversion'");
            }
        } catch (StartException e) {
            notExamined(e.lines().getFirst());
        } catch (IOException e) {
            notExamined(IoErrors.withPath(e));
        }
    }

    private void notExamined(String reason) {
        findings.addText(
                CONVERSION,
                Severity.WARNING,
                "whether this host can be converted is unknown: ",
                reason,
                "see 'quorate migrate'");
    }
}
