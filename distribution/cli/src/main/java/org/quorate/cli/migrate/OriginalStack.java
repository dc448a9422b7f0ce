package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.client.NodeLocation;
import org.quorate.launcher.StartException;

/** Describes the installation of corosync and pmxcfs on a host, and whether Quorate could replace it. Changes nothing. */
public final class OriginalStack {
    private static final Path PACKAGED_HOME = Path.of("var/lib/quorate");

    private final Machine machine;

    /**
     * The result of the preflight checks. Each text has the form "problem; remedy", where the remedy may be absent.
     *
     * @param obstacles what prevents the conversion, or needs {@code --force}
     */
    public record Preflight(List<String> obstacles, List<String> warnings) {}

    /**
     * Locates the files.
     *
     * @param root the directory below which corosync, pmxcfs and systemd are installed
     * @param home Quorate's home directory, which need not exist; by default that of the package
     */
    public OriginalStack(Path root, Optional<Path> home) {
        machine = new Machine(root, home.orElse(root.resolve(PACKAGED_HOME)));
    }

    /** Returns whether the host uses the originals and not a Quorate node, even if they are stopped now. */
    public boolean isInUse() {
        if (NodeLocation.isRunning(machine.home())
                || !Files.exists(program("corosync"))
                || (Files.notExists(configuration()) && Files.notExists(database()))
                || machine.runsQuoratePve()
                || Files.exists(MigrationRecord.file(machine.home()))) {
            return false;
        }
        // A database in the home belongs to a stopped node, unless the host was handed back.
        boolean unusedHome = !Files.exists(machine.quorateDatabase());
        try {
            var quorate = machine.systemd().unit(Unit.QUORATE);
            var corosync = machine.systemd().unit(Unit.COROSYNC);
            var pmxcfs = machine.systemd().unit(Unit.PMXCFS);
            if (quorate.active() || corosync.isMasked() || corosync.isAlias()) {
                return false;
            }
            return unusedHome || (pmxcfs.isLoaded() && (pmxcfs.active() || pmxcfs.enabled()));
        } catch (StartException _) {
            return unusedHome; // there is no systemd
        }
    }

    /** Returns whether Proxmox VE is installed. */
    public boolean hasProxmox() {
        try {
            return machine.hasProxmox();
        } catch (StartException _) {
            return false; // Proxmox VE needs systemd
        }
    }

    /** Returns whether pmxcfs is installed as a service, but does not run. */
    public boolean isPmxcfsStopped() {
        try {
            var unit = machine.systemd().unit(Unit.PMXCFS);
            return unit.isLoaded() && !unit.active() && !machine.pmxcfsRuns();
        } catch (StartException _) {
            return false;
        }
    }

    /** Returns whether the mount does not respond. Can take 10 s. */
    public boolean isPmxcfsStalled() {
        return machine.mountStalls();
    }

    /** Returns the path of {@code corosync.conf}. */
    public Path configuration() {
        return machine.corosyncEtc().resolve("corosync.conf");
    }

    /** Returns the path of pmxcfs's database. */
    public Path database() {
        return machine.pmxcfsDatabase();
    }

    /** Returns the path of corosync or one of its tools. */
    public Path program(String name) {
        return machine.root().resolve("usr/sbin").resolve(name);
    }

    /** Runs the checks of {@code quorate-pve} on Proxmox VE, and otherwise those of {@code quorate migrate}. The package may be missing. */
    public Preflight preflight() throws StartException, IOException {
        Plan plan;
        if (machine.hasProxmox()) {
            plan = new Plan();
            new ProxmoxChecks(machine, plan).run();
        } else {
            plan = new Takeover(machine, Duration.ZERO).plan();
            machine.checkSeparateDatabases(plan);
        }
        return new Preflight(plan.obstaclesAfterInstallation(), plan.warnings());
    }
}
