package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.client.BoundedCommands;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.transfer.Counters;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeReplacement;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;
import org.quorate.support.DurableFiles;

/** Plans the return of a node to corosync and pmxcfs, with its current data. Quorate's home stays as it is. */
final class HandBack {
    private final Machine machine;
    private final Systemd systemd;
    private final Path home;
    private final Duration timeout;
    private final Plan plan = new Plan();
    private final UnitSteps units;
    private final String suffix = ".before-" + HomeReplacement.stamp();
    private @Nullable Tree migrated;

    /** The links that give Quorate the names of the originals. With them, Proxmox VE's daemons run on a passive node. */
    private final List<Path> aliases = new ArrayList<>();

    /** Whether Quorate had quorum before, so that corosync must get it too. */
    private boolean wasReady;

    HandBack(Machine machine, Duration timeout) {
        this.machine = machine;
        this.timeout = timeout;
        systemd = machine.systemd();
        home = machine.home();
        units = new UnitSteps(systemd, plan);
    }

    Plan plan() throws StartException, IOException {
        var quorate = systemd.unit(Unit.QUORATE);
        var record = record(MigrationRecord.read(home));
        var originals = new ArrayList<Unit>();
        for (var name : record.masked().reversed()) {
            var unit = systemd.unit(name);
            var alias = systemd.manualAlias(name);
            if (alias.isPresent()) {
                aliases.add(alias.get());
                originals.add(new Unit(name, name, "loaded", false, false, List.of()));
            } else if (systemd.isInstalled(unit)) {
                originals.add(unit);
            } else if (name.equals(Unit.COROSYNC) || name.equals(Unit.PMXCFS)) {
                plan.error(
                        name
                                + " is not installed, or is only an alias of Quorate; remove the package quorate-compat, and install the original");
            }
        }
        // A unit that was masked before the takeover is not on record, but its database must not stay outdated.
        boolean withDatabase = record.masked().contains(Unit.PMXCFS) || Files.exists(machine.pmxcfsDatabase());
        if (!aliases.isEmpty()) {
            machine.checkAbsence("remove", plan);
        }
        plan.step(
                "stop and disable " + Unit.QUORATE + (aliases.isEmpty() ? "" : ", and delete its aliases " + aliases),
                () -> retire(quorate));
        if (record.copied()) {
            check(quorate, originals, withDatabase);
            plan.step(
                    "copy " + (withDatabase ? "the cluster file system to " + machine.pmxcfsDatabase() + ", and " : "")
                            + "corosync's files from " + home + "; keep the replaced files as *" + suffix,
                    () -> copy(withDatabase));
        }
        plan.step(
                "unmask " + String.join(", ", originals.stream().map(Unit::name).toList()) + "; start "
                        + String.join(", ", record.active().reversed()),
                () -> revive(originals, record));
        plan.step(
                "wait up to " + timeout.toSeconds() + " s until they are ready, and compare the data",
                () -> verify(originals, record));
        return plan;
    }

    private boolean isClustered() {
        return Files.exists(home.resolve("etc/corosync.conf"));
    }

    /** A node that was migrated by hand, or after the originals were removed, has no units on record. */
    private MigrationRecord record(Optional<MigrationRecord> stored) throws StartException {
        if (stored.isPresent() && !stored.get().masked().isEmpty()) {
            return stored.get();
        }
        var names = new ArrayList<String>();
        if (!isClustered()
                || Files.exists(machine.pmxcfsDatabase())
                || systemd.isInstalled(systemd.unit(Unit.PMXCFS))) {
            names.add(Unit.PMXCFS);
        }
        if (isClustered()) {
            names.add(Unit.COROSYNC);
        }
        return new MigrationRecord(
                names, names, names, stored.map(MigrationRecord::copied).orElse(true));
    }

    private void check(Unit quorate, List<Unit> originals, boolean withDatabase) {
        boolean withPmxcfs = originals.stream().anyMatch(unit -> unit.name().equals(Unit.PMXCFS));
        for (var unit : originals) {
            if (unit.active() && unit.name().equals(withPmxcfs ? Unit.PMXCFS : Unit.COROSYNC)) {
                plan.error(unit.name() + " is already running; if this node is not handed back yet, stop it first");
            }
        }
        if (!NodeLocation.isRunning(home)) {
            plan.risk(
                    "Quorate is not running, so its data may be older than that of pmxcfs or of the cluster; start it");
        } else if (!quorate.active()) {
            plan.error("the node in " + home + " does not run as " + Unit.QUORATE + "; stop it first");
        } else {
            var reason = machine.whyNotReady();
            wasReady = reason.isEmpty();
            if (!wasReady) {
                plan.risk("the node is not ready, because " + reason + "; wait until it has rejoined its cluster");
            }
        }
        try {
            if (TakeoverChecks.hasHaServices(Databases.read(machine.quorateDatabase())) && aliases.isEmpty()) {
                plan.risk(
                        "ha/resources.cfg has services, which Quorate's HA manager would stop or recover elsewhere; remove them");
            }
        } catch (StoreException e) {
            plan.error(String.valueOf(e.getMessage()));
        }
        if (!withDatabase) {
            plan.warning(
                    "this machine has no pmxcfs, so its cluster file system stays in " + machine.quorateDatabase());
        }
        var corosync = machine.root().resolve("usr/sbin/corosync");
        if (isClustered() && Files.isExecutable(corosync)) {
            var file = home.resolve("etc/corosync.conf").toString();
            var test = BoundedCommands.program(List.of(corosync.toString(), "-t", "-c", file), Machine.PROGRAM_TIMEOUT);
            if (test.exitCode() != 0) {
                plan.error("corosync rejects " + file + " ("
                        + Machine.message(test)
                        + "); change the cluster's configuration first");
            }
        }
    }

    private void retire(Unit quorate) throws StartException, IOException {
        if (quorate.active()) {
            units.change("stop", "start", Unit.QUORATE);
        }
        if (!aliases.isEmpty()) {
            deleteAliases(); // first, because disabling the unit would delete them without an undo action
        }
        if (quorate.enabled()) {
            units.change("disable", "enable", Unit.QUORATE);
        }
    }

    private void deleteAliases() throws StartException, IOException {
        plan.onFailure("systemctl daemon-reload", () -> systemd.systemctl("daemon-reload"));
        for (var link : aliases) {
            var target = Files.readSymbolicLink(link);
            Files.delete(link);
            plan.onFailure("ln -s " + target + " " + link, () -> Files.createSymbolicLink(link, target));
        }
        systemd.systemctl("daemon-reload");
    }

    private void copy(boolean withDatabase) throws StartException, StoreException, IOException {
        if (machine.pmxcfsRuns()) {
            throw StartException.environment("pmxcfs runs outside of systemd; stop it");
        }
        try (var _ = machine.lockHome();
                var _ = Databases.reserve(machine.pmxcfsDatabase())) {
            if (withDatabase) {
                migrated = Databases.read(machine.quorateDatabase());
                var target = machine.pmxcfsDatabase();
                FileTrees.createPrivate(FileTrees.parent(target));
                for (var part : List.of("", "-wal", "-shm")) {
                    setAside(Path.of(target + part), Path.of(target + suffix + part));
                }
                DataCheck.writeVerified(migrated, target);
                DurableFiles.sync(FileTrees.parent(target));
            }
            if (!machine.sharesEtc()) {
                Files.createDirectories(machine.corosyncEtc());
                for (var name : List.of("corosync.conf", "authkey")) {
                    var target = machine.corosyncEtc().resolve(name);
                    setAside(target, Path.of(target + suffix));
                    if (Files.exists(home.resolve("etc").resolve(name))) {
                        FileTrees.copy(home.resolve("etc").resolve(name).toRealPath(), target);
                    }
                }
            }
            Counters.raise(home.resolve("state"), machine.corosyncState());
        }
    }

    private void setAside(Path file, Path aside) throws IOException {
        if (Files.exists(file)) {
            DurableFiles.move(file, aside);
            plan.onFailure("move " + aside + " to " + file, () -> DurableFiles.move(aside, file));
        } else {
            plan.onFailure("delete " + file, () -> Files.deleteIfExists(file));
        }
    }

    private void revive(List<Unit> originals, MigrationRecord record) throws StartException {
        for (var unit : originals) {
            if (unit.isMasked()) {
                units.change("unmask", "mask", unit.name());
            }
            if (record.enabled().contains(unit.name()) && !unit.enabled()) {
                units.change("enable", "disable", unit.name());
            }
        }
        // All are registered first, because starting one unit can start another.
        originals.stream().filter(unit -> !unit.active()).forEach(unit -> units.onFailure("stop", unit.name()));
        for (var unit : originals) {
            if (record.active().contains(unit.name())) {
                systemd.systemctl("start", unit.name());
            }
        }
    }

    private void verify(List<Unit> originals, MigrationRecord record)
            throws StartException, StoreException, IOException {
        var started = originals.stream()
                .map(Unit::name)
                .filter(record.active()::contains)
                .toList();
        Plan.await("the node", timeout, () -> whyNotReady(started));
        if (migrated != null) {
            System.out.println("   " + DataCheck.compare(migrated, Databases.read(machine.pmxcfsDatabase())));
        }
        Files.deleteIfExists(MigrationRecord.file(home));
    }

    private String whyNotReady(List<String> started) throws StartException {
        for (var name : started) {
            if (!systemd.unit(name).active()) {
                return name + " is not active; see 'journalctl -u " + name + "'";
            }
        }
        var tool = machine.root().resolve("usr/sbin/corosync-quorumtool");
        boolean mustBeQuorate = wasReady && started.contains(Unit.COROSYNC) && Files.isExecutable(tool);
        return mustBeQuorate
                        && BoundedCommands.program(List.of(tool.toString(), "-s"), Machine.PROGRAM_TIMEOUT)
                                        .exitCode()
                                != 0
                ? "corosync is not quorate"
                : "";
    }
}
