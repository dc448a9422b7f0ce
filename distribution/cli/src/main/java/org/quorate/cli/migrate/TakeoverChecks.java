package org.quorate.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;

/** The preflight checks of a takeover. They change nothing. */
record TakeoverChecks(Machine machine, Plan plan) {
    /** The certificate files of a QDevice, under the names that both stacks use. */
    static final List<String> QDEVICE_FILES = List.of("qnetd-cacert.crt", "qdevice-net-node.p12");

    /** Clients of corosync's libraries. Some of them reset the machine when corosync stops. */
    private static final List<String> CLIENTS = List.of("pacemaker.service", "sbd.service", "dlm.service");

    static Path nssDatabase(Machine machine) {
        return machine.corosyncEtc().resolve("qdevice/net/nssdb");
    }

    /** Returns whether a cluster file system configures HA services. */
    static boolean hasHaServices(Tree tree) {
        var file = tree.find("ha/resources.cfg");
        return file != null
                && new String(file.content(), UTF_8)
                        .lines()
                        .anyMatch(line -> !line.isBlank() && !line.strip().startsWith("#"));
    }

    void run(Unit quorate, List<Unit> originals) throws StartException, IOException {
        if (Files.exists(MigrationRecord.file(machine.home()))) {
            plan.error(
                    "this node was already taken over, or its migration was interrupted; hand it back with 'quorate migrate --back'");
            return;
        }
        ownUnit(quorate);
        watchdog(originals);
        dependents(originals, "stop it, or keep the daemon with --engine corosync");
        var file = machine.corosyncEtc().resolve("corosync.conf");
        if (Files.exists(file)) {
            validConfiguration(file).ifPresent(this::quorum);
        }
        if (Files.exists(machine.pmxcfsDatabase())) {
            database(Files.exists(file));
        } else if (Files.exists(file)) {
            plan.warning(machine.pmxcfsDatabase() + " does not exist, so only corosync is taken over");
        } else {
            plan.error(
                    "neither " + file + " nor " + machine.pmxcfsDatabase() + " exists; there is nothing to take over");
        }
    }

    void ownUnit(Unit quorate) {
        if (quorate.isMissing()) {
            plan.missingPackage(Unit.QUORATE + " is " + quorate.loadState() + "; install the package quorate");
        } else if (!quorate.isLoaded()) {
            plan.error(
                    Unit.QUORATE + " is " + quorate.loadState() + "; install the package quorate, or unmask the unit");
        } else if (quorate.active() || NodeLocation.isRunning(machine.home())) {
            plan.error("Quorate is already running in " + machine.home() + "; stop it with 'systemctl stop quorate'");
        }
    }

    /** No flag overrides these, because the machine would be reset. */
    private void watchdog(List<Unit> originals) {
        var running = originals.stream()
                .filter(unit -> unit.active() && Unit.HA.contains(unit.name()))
                .map(Unit::name)
                .toList();
        if (!running.isEmpty()) {
            plan.error(
                    "Proxmox VE's HA stack is active (" + String.join(", ", running)
                            + "), and its watchdog would reset this node; stop pve-ha-lrm on all nodes, and then pve-ha-crm on all nodes");
        }
        var marker = machine.root().resolve("run/watchdog-mux.active");
        if (Files.exists(marker)) {
            plan.error(marker
                    + " exists, so the watchdog is armed and would reset this node; stop its clients cleanly first");
        }
    }

    void dependents(List<Unit> originals, String remedy) throws StartException {
        for (var name : CLIENTS) {
            if (machine.systemd().unit(name).active()) {
                plan.error(name + " is active and needs the corosync daemon; " + remedy);
            }
        }
        for (var unit : originals) {
            for (var name : unit.dependents()) {
                if (!Unit.ORIGINALS.contains(name)
                        && !CLIENTS.contains(name)
                        && machine.systemd().unit(name).active()) {
                    plan.error("systemd would stop " + name + " together with " + unit.name()
                            + "; stop it yourself first");
                }
            }
        }
    }

    /** Loads a configuration and its key, and records their problems. */
    Optional<ClusterConfig> validConfiguration(Path file) throws IOException {
        try {
            var config = ClusterConfig.load(file);
            AuthKey.read(config, file).ifPresent(AuthKey::clear);
            config.warnings().forEach(plan::warning);
            var host = NodeLocation.hostName();
            if (config.nodes().stream().noneMatch(node -> node.name().equals(host))) {
                plan.warning("no node in " + file + " has this machine's name " + host + "; make sure that "
                        + Unit.QUORATE + " starts the node under its name in the nodelist");
            }
            return Optional.of(config);
        } catch (ConfigurationException e) {
            e.problems().stream().map(Problem::toString).forEach(plan::error);
            return Optional.empty();
        }
    }

    private void quorum(ClusterConfig config) {
        if (config.nodes().size() == 2
                && !config.quorum().twoNode()
                && config.quorum().device().isEmpty()) {
            plan.warning("the other node loses quorum while this one is migrated; its watchdog must not be armed");
        }
        config.quorum()
                .device()
                .flatMap(device -> device.net())
                .filter(net -> !net.tls().equals("off"))
                .ifPresent(_ -> certificates());
    }

    private void certificates() {
        var directory = nssDatabase(machine);
        var own = machine.home().resolve("etc/qdevice");
        for (var name : QDEVICE_FILES) {
            if (Files.notExists(directory.resolve(name)) && Files.notExists(own.resolve(name))) {
                plan.risk("the QDevice needs " + directory.resolve(name)
                        + "; copy it from another node, export it from the NSS database");
            }
        }
    }

    private void database(boolean hasConfiguration) {
        try {
            var tree = Databases.read(machine.pmxcfsDatabase());
            if (!hasConfiguration && tree.find("corosync.conf") != null) {
                plan.error("the node belongs to a cluster, but " + machine.corosyncEtc()
                        + " has no corosync.conf; copy it and authkey from another node");
            }
            if (hasHaServices(tree)) {
                plan.risk(
                        "ha/resources.cfg has services, and Quorate's HA manager would compete with that of Proxmox VE for them;"
                                + " move the file away until all nodes are migrated");
            }
            if (tree.children(0).stream().anyMatch(entry -> entry.name().equals("nodes"))) {
                plan.warning(
                        "Proxmox VE's web interface and tools such as qm and pct do not work on a migrated node, and its guests do not"
                                + " start at boot; move the guests to other nodes first");
            }
            ownDatabase()
                    .filter(own -> own.version() > tree.version() && own.find("corosync.conf") != null)
                    .ifPresent(own -> plan.risk(machine.quorateDatabase() + " has version " + own.version()
                            + ", which is newer than the " + tree.version()
                            + " of pmxcfs; if this node was migrated by hand, just start Quorate"));
        } catch (StoreException e) {
            plan.error(String.valueOf(e.getMessage()));
        }
    }

    private Optional<Tree> ownDatabase() {
        try {
            return Optional.of(Databases.read(machine.quorateDatabase()));
        } catch (StoreException _) {
            return Optional.empty(); // a missing or damaged database has nothing to lose
        }
    }
}
