package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.transfer.Counters;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeReplacement;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;
import org.quorate.support.DurableFiles;

/** Plans the replacement of corosync and pmxcfs with Quorate. The database of pmxcfs is only read. */
final class Takeover {
    private final Machine machine;
    private final Path home;
    private final Duration timeout;
    private final Plan plan = new Plan();
    private final UnitSteps units;
    private @Nullable Tree migrated;

    Takeover(Machine machine, Duration timeout) {
        this.machine = machine;
        this.timeout = timeout;
        home = machine.home();
        units = new UnitSteps(machine.systemd(), plan);
    }

    Plan plan() throws StartException, IOException {
        var quorate = machine.systemd().unit(Unit.QUORATE);
        var originals = new ArrayList<Unit>();
        for (var name : Unit.ORIGINALS) {
            var unit = machine.systemd().unit(name);
            // Masking an alias would mask Quorate under that name.
            if (unit.isLoaded() || (unit.active() && !unit.isAlias())) {
                originals.add(unit);
            }
        }
        new TakeoverChecks(machine, plan).run(quorate, originals);
        var record = MigrationRecord.of(originals);
        plan.step(
                originals.isEmpty()
                        ? "check that pmxcfs is stopped; the units of corosync and pmxcfs are not installed, or are masked"
                        : "stop, disable and mask " + String.join(", ", record.masked()),
                () -> retire(originals, record));
        plan.step("copy " + String.join(", ", sources()) + " to " + home, () -> copy(record));
        plan.step("enable and start " + Unit.QUORATE, () -> start(quorate));
        plan.step(
                "wait up to " + timeout.toSeconds()
                        + " s until the node is quorate and synchronized, and compare the data",
                this::verify);
        return plan;
    }

    private List<String> sources() throws IOException {
        var sources = new ArrayList<>(
                List.of(machine.pmxcfsDatabase(), machine.corosyncState(), TakeoverChecks.nssDatabase(machine)));
        if (!machine.sharesEtc()) {
            sources.set(2, machine.corosyncEtc());
        }
        var names = sources.stream().filter(Files::exists).map(Path::toString).toList();
        return names.isEmpty() ? List.of("nothing") : names;
    }

    private void retire(List<Unit> originals, MigrationRecord record) throws StartException, IOException {
        try (var _ = machine.lockHome()) {
            record.write(home);
        }
        plan.onFailure("delete " + MigrationRecord.file(home), () -> Files.delete(MigrationRecord.file(home)));
        // All are registered first, because stopping one unit can stop another.
        record.active().forEach(name -> units.onFailure("start", name));
        for (var unit : originals) {
            machine.systemd().systemctl("stop", unit.name());
        }
        for (var unit : originals) {
            if (unit.enabled()) {
                units.change("disable", "enable", unit.name());
            }
            units.change("mask", "unmask", unit.name()); // other units of Proxmox VE would start a disabled one
        }
        if (machine.pmxcfsRuns()) {
            throw StartException.environment("pmxcfs still runs outside of systemd; stop it");
        }
    }

    private void copy(MigrationRecord record) throws StartException, StoreException, IOException {
        var replacement = new HomeReplacement(home);
        try (var _ = machine.lockHome();
                var _ = Databases.reserve(machine.pmxcfsDatabase())) {
            try {
                stage(replacement.begin());
                var previous = replacement.commit();
                plan.onFailure("restore the files of " + home + " from " + previous, () -> restore(previous));
            } finally {
                replacement.discard();
            }
            copyCertificates();
            record.afterCopy().write(home);
        }
    }

    private void stage(Path staged) throws StartException, StoreException, IOException {
        var state = staged.resolve("state");
        FileTrees.mirror(home.resolve("state"), state);
        // Without pmxcfs, the home's own database is the only copy on this machine, and stays.
        if (Files.exists(machine.pmxcfsDatabase())) {
            migrated = Databases.read(machine.pmxcfsDatabase());
            DataCheck.writeVerified(
                    migrated, FileTrees.createPrivate(staged.resolve("db")).resolve("config.db"));
            FileTrees.delete(state.resolve("tree-version"));
            FileTrees.delete(state.resolve("tree-lineage"));
        }
        Counters.raise(machine.corosyncState(), state);
        if (!machine.sharesEtc()) {
            var etc = staged.resolve("etc");
            FileTrees.mirror(home.resolve("etc"), etc);
            for (var name : List.of("corosync.conf", "authkey")) {
                FileTrees.delete(etc.resolve(name));
                if (Files.exists(machine.corosyncEtc().resolve(name))) {
                    FileTrees.copy(machine.corosyncEtc().resolve(name).toRealPath(), etc.resolve(name));
                }
            }
        }
    }

    private void copyCertificates() throws IOException {
        for (var name : TakeoverChecks.QDEVICE_FILES) {
            var source = TakeoverChecks.nssDatabase(machine).resolve(name);
            var target = home.resolve("etc/qdevice").resolve(name);
            if (Files.exists(source) && Files.notExists(target)) {
                FileTrees.createPrivate(FileTrees.parent(target));
                plan.onFailure("delete " + target, () -> Files.deleteIfExists(target));
                DurableFiles.write(target, DurableFiles.PRIVATE, Files.readAllBytes(source));
            }
        }
    }

    /** What Quorate has stored meanwhile is kept in the home's backup directory. */
    private void restore(Path previous) throws StartException, IOException {
        try (var _ = machine.lockHome()) {
            Counters.raise(home.resolve("state"), machine.corosyncState());
            var replacement = new HomeReplacement(home);
            FileTrees.mirror(previous, replacement.begin());
            replacement.commit();
        }
    }

    private void start(Unit quorate) throws StartException {
        if (!quorate.enabled()) {
            units.change("enable", "disable", Unit.QUORATE);
        }
        units.change("start", "stop", Unit.QUORATE);
    }

    private void verify() throws StartException, StoreException, IOException {
        Plan.await("the node", timeout, machine::whyNotReady);
        if (migrated != null) {
            System.out.println("   " + DataCheck.compare(migrated, Databases.read(machine.quorateDatabase())));
        }
    }
}
