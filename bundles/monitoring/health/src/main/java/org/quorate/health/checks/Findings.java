package org.quorate.health.checks;

import java.util.List;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.mode.PassiveMode;

/** Creates findings that several checks have in common. */
final class Findings {
    private Findings() {}

    /** Reports that a service is not registered. */
    static List<Finding> notRunning(Severity severity, String service, String proxmoxUnit) {
        var reason = proxmoxUnit.equals("corosync")
                ? NodeLifecycle.current().ringProblem().orElse(null)
                : null;
        return List.of(
                Finding.ofNode(
                        severity,
                        service + " is not running" + (reason == null ? "" : ": " + reason),
                        PassiveMode.isBelowProxmox()
                                ? "unless the node is starting, see 'journalctl -u quorate', and run 'systemctl restart "
                                        + proxmoxUnit + "'"
                                : "unless the node is starting, see 'quorate bundle list', 'quorate bundle diag' and the node's log"));
    }

    /** Splits a message of the form "problem; remedy". */
    static Finding split(Severity severity, boolean clusterWide, String text, String defaultRemedy) {
        var parts = text.split("; ", 2);
        return parts.length == 2 && !parts[0].isBlank() && !parts[1].isBlank()
                ? new Finding(severity, clusterWide, parts[0], parts[1])
                : new Finding(severity, clusterWide, text, defaultRemedy);
    }
}
