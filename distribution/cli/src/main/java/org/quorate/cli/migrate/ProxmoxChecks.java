package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.quorate.cli.transfer.Databases;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;

/** The preflight checks of the package {@code quorate-pve}. They change nothing, and run while pmxcfs does. */
record ProxmoxChecks(Machine machine, Plan plan) {
    void run() throws StartException, IOException {
        release();
        var originals = new ArrayList<Unit>();
        for (var name : List.of(Unit.PMXCFS, Unit.COROSYNC, Unit.QDEVICE)) {
            originals.add(machine.systemd().unit(name));
        }
        if (Files.exists(MigrationRecord.file(machine.home()))
                || originals.stream()
                        .anyMatch(unit -> unit.isAlias()
                                || (unit.isMasked() && !unit.name().equals(Unit.QDEVICE)))) {
            plan.error(
                    "this host was taken over by 'quorate migrate', or corosync or pve-cluster is masked or an alias;"
                            + " hand it back with 'quorate migrate --back --apply' first");
            return;
        }
        if (!originals.getFirst().active()) {
            plan.error(Unit.PMXCFS + " is not running; start it");
        }
        var shared = new TakeoverChecks(machine, plan);
        var quorate = machine.systemd().unit(Unit.QUORATE);
        shared.ownUnit(quorate);
        if (quorate.enabled()) {
            plan.error(Unit.QUORATE + " is enabled, but pve-cluster must start it; run 'systemctl disable quorate'");
        }
        // The package creates the link, unless an earlier home is in its way.
        if (!machine.sharesEtc()
                && (!quorate.isMissing() || Files.exists(machine.home().resolve("etc")))) {
            plan.error(machine.home().resolve("etc") + " is not a link to " + machine.corosyncEtc()
                    + "; move the earlier home away, and run 'apt reinstall quorate'");
        }
        shared.dependents(originals, "stop it");
        new ProxmoxDefaults(machine.root().resolve("etc/default/quorate"), plan).check();
        data(shared);
        if (machine.mountStalls()) {
            plan.error("pmxcfs does not respond; see 'journalctl -u pve-cluster', and restart that unit");
        } else {
            machine.checkAbsence("install", plan);
        }
    }

    private void release() {
        var answer = machine.run("usr/bin/dpkg-query", "--show", "--showformat=${Version}", "pve-cluster");
        var version = answer.output().strip();
        if (answer.exitCode() != 0 || version.isEmpty()) {
            plan.error("the package pve-cluster is not installed; without Proxmox VE, use only the package quorate");
        } else if (!version.matches("[89]\\..*")) {
            plan.error("pve-cluster " + version + " belongs to an unknown Proxmox VE release;"
                    + " this Quorate supports 8.x and 9.x, so upgrade Proxmox VE or Quorate");
        }
    }

    private void data(TakeoverChecks shared) throws IOException {
        try {
            var stored = Databases.read(machine.pmxcfsDatabase()).find("corosync.conf");
            if (stored == null) {
                return; // a standalone host ignores its local file
            }
            var file = machine.corosyncEtc().resolve("corosync.conf");
            var config = shared.validConfiguration(file);
            if (config.stream()
                    .flatMap(valid -> valid.document().sections("totem.interface").stream())
                    .anyMatch(link -> link.value("knet_transport").orElse("").equals("sctp"))) {
                plan.error(file + " has a link with knet_transport sctp, which Quorate lacks; change it to udp first");
            }
            if (config.isPresent() && !Arrays.equals(stored.content(), Files.readAllBytes(file))) {
                plan.error(file + " differs from /etc/pve/corosync.conf, so a restart could change the configuration;"
                        + " write the intended one to /etc/pve/corosync.conf, with a higher config_version");
            }
        } catch (StoreException e) {
            plan.error(String.valueOf(e.getMessage()));
        }
    }
}
