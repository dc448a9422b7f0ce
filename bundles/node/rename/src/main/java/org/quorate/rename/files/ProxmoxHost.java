package org.quorate.rename.files;

import static org.quorate.support.ProxmoxGuests.FIREWALL;
import static org.quorate.support.Systemd.isRunning;
import static org.quorate.support.Systemd.systemctl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.mode.PassiveMode;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;
import org.quorate.support.Programs;
import org.quorate.support.ProxmoxGuests;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Suspends the daemons of Proxmox VE, which keep node names in memory, and changes their state files. */
@Component
public final class ProxmoxHost implements NodeReferences {
    private static final String MANAGER_STATUS = "ha/manager_status";
    private static final Pattern AGENT_LOCK = Pattern.compile("ha_agent_(.+)_lock");
    private static final Path GRAPHS = Path.of("/var/lib/rrdcached/db");
    private static final Path REPLICATION_STATE = Path.of("/var/lib/pve-manager/pve-replication-state.json");

    private final ClusterTree tree;
    private final String self;
    private final SuspendedUnits units;

    /** Is under way only on the renamed host. */
    private final ProxmoxGuests guests;

    /** Called by the component runtime. */
    @Activate
    public ProxmoxHost(@Reference ClusterTree tree, @Reference NodeIdentity self, @Reference NodeHome home) {
        this.tree = tree;
        this.self = self.name();
        this.units = new SuspendedUnits(home.state().resolve("rename-units"));
        this.guests = new ProxmoxGuests(home.state().resolve("rename-boot"));
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) throws IOException, TreeException {
        if (!PassiveMode.isBelowProxmox()) {
            if (PassiveMode.isOn() && hasManager()) {
                changes.obstacle(
                        "the node runs with --passive, so it cannot suspend the daemons of HA; remove the HA resources first");
            }
            return;
        }
        changes.note("stop pve-ha-lrm, pve-ha-crm and pvescheduler, and start them again");
        if (self.equals(rename.oldName())) {
            changes.note(
                    "suspend pvestatd and pve-firewall, run 'pvecm updatecerts', and reload pvedaemon, pveproxy and spiceproxy");
        }
        for (var path : List.of(MANAGER_STATUS, "sdn/.running-config")) {
            changes.edit(path, text -> JsonNames.rename(text, rename));
        }
        changes.edit("ha/crm_commands", text -> rename.replaceBetween(text, "\\h", "\\h*$"));
        for (var kind : LocalFiles.names(GRAPHS)
                .filter(name -> name.matches("pve.*-(node|storage).*"))
                .toList()) {
            changes.moveLocal(
                    GRAPHS.resolve(kind).resolve(rename.oldName()),
                    GRAPHS.resolve(kind).resolve(rename.newName()));
        }
        if (Files.exists(REPLICATION_STATE)) {
            changes.runLocal(
                    "edit " + REPLICATION_STATE,
                    () -> DurableFiles.writeString(
                            REPLICATION_STATE, JsonNames.rename(Files.readString(REPLICATION_STATE), rename)));
        }
        for (var node : absentNodes()) {
            if (holdsAgentLock(node)) {
                changes.obstacle("node " + node
                        + " is offline, and HA has not recovered its services yet; wait for that, or start it");
            }
        }
    }

    private boolean hasManager() {
        return tree.locks().stream().anyMatch(lock -> lock.name().equals("ha_manager_lock") && !lock.expired());
    }

    private List<String> absentNodes() {
        return tree.absentNodes().stream().map(AbsentNode::name).toList();
    }

    private boolean holdsAgentLock(String node) {
        return agents().contains(node);
    }

    /** Returns the nodes whose HA agent manages services. */
    private List<String> agents() {
        return tree.locks().stream()
                .filter(lock -> !lock.expired())
                .map(lock -> AGENT_LOCK.matcher(lock.name()))
                .filter(name -> name.matches())
                .map(name -> name.group(1))
                .toList();
    }

    @Override
    public Optional<String> suspend(NodeRename rename) throws IOException, InterruptedException {
        if (!PassiveMode.isBelowProxmox()) {
            return Optional.empty();
        }
        boolean renamed = self.equals(rename.oldName()) || self.equals(rename.newName());
        if (renamed && !guests.isUnderWay()) {
            guests.begin();
        }
        boolean stopped = units.stop("pvescheduler") & units.stop("pve-ha-lrm");
        // An agent stops only after the manager has frozen its services, and then releases its lock and its watchdog.
        if (!stopped || !agents().isEmpty() || !units.stop("pve-ha-crm") || renamed && !units.stop("pvestatd")) {
            return Optional.of("HA and the scheduler are stopping");
        }
        if (renamed) {
            guests.suspendFirewall();
        }
        return Optional.empty();
    }

    @Override
    public void resume() throws IOException, InterruptedException {
        try {
            if (guests.isUnderWay()) {
                resumeRenamedHost();
            }
        } finally {
            units.resume();
        }
    }

    private void resumeRenamedHost() throws IOException, InterruptedException {
        if (isRunning(FIREWALL)) {
            try {
                systemctl("reload", FIREWALL); // before it continues, so that it does not use the old name again
            } finally {
                guests.resumeFirewall();
            }
        }
        var certificates =
                Programs.command("pvecm", "updatecerts").mergeErrors().run(Duration.ofSeconds(45));
        if (certificates.status() != 0) {
            throw new IOException(
                    "'pvecm updatecerts' failed: " + certificates.output().strip());
        }
        for (var unit : List.of("pvedaemon", "pveproxy", "spiceproxy")) {
            if (isRunning(unit)) {
                systemctl("reload-or-restart", "--no-block", unit);
            }
        }
        guests.end();
    }
}
