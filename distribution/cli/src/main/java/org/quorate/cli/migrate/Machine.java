package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cli.Distribution;
import org.quorate.cli.client.BoundedCommands;
import org.quorate.cli.client.CommandClient.Answer;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.HomeLock;
import org.quorate.launcher.StartException;

/**
 * Locates the files of both stacks.
 *
 * @param root the directory below which corosync, pmxcfs and systemd are installed
 * @param home Quorate's home directory
 */
record Machine(Path root, Path home) {
    static final Duration PROGRAM_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(10);

    Systemd systemd() {
        return new Systemd(root);
    }

    /** Runs a program, whose path is relative to the root. */
    Answer run(String program, String... arguments) {
        var line = new ArrayList<>(List.of(arguments));
        line.addFirst(root.resolve(program).toString());
        return BoundedCommands.program(line, PROGRAM_TIMEOUT);
    }

    /** Returns all that a program has printed, on one line. */
    static String message(Answer answer) {
        return (answer.output() + answer.errors()).strip().replace('\n', ' ');
    }

    boolean hasProxmox() throws StartException {
        return systemd().isInstalled(systemd().unit("pveproxy.service"));
    }

    boolean runsQuoratePve() {
        return Files.exists(root.resolve("etc/systemd/system/pve-cluster.service.d/20-quorate-pve.conf"));
    }

    /** Returns whether a read of the mount hangs. Another program makes the attempt, because this one could not end it. */
    boolean mountStalls() {
        var read = List.of("cat", root.resolve("etc/pve/.version").toString());
        return BoundedCommands.program(read, MOUNT_TIMEOUT).exitCode() == BoundedCommands.TIMED_OUT;
    }

    /** Checks the quorum and the watchdog of a Proxmox VE host. A script does that, because the way back must not need Java. */
    void checkAbsence(String purpose, Plan plan) throws StartException {
        var installed = root.resolve("usr/lib/quorate/libexec/check-absence");
        var script =
                Files.exists(installed) ? installed : Distribution.directory().resolve("lib/check-absence");
        var answer = BoundedCommands.program(List.of(script.toString(), purpose), PROGRAM_TIMEOUT);
        if (answer.exitCode() == 1 && !answer.output().isBlank()) {
            answer.output().lines().forEach(plan::error);
        } else if (answer.exitCode() != 0) {
            plan.error("the quorum cannot be checked (" + message(answer) + "); install the package quorate");
        }
    }

    Path corosyncEtc() {
        return root.resolve("etc/corosync");
    }

    Path corosyncState() {
        return root.resolve("var/lib/corosync");
    }

    Path pmxcfsDatabase() {
        return root.resolve("var/lib/pve-cluster/config.db");
    }

    Path quorateDatabase() {
        return home.resolve("db/config.db");
    }

    /** Returns whether both stacks use the same configuration directory, as with the package. */
    boolean sharesEtc() throws IOException {
        var etc = home.resolve("etc");
        return Files.exists(etc) && Files.exists(corosyncEtc()) && Files.isSameFile(etc, corosyncEtc());
    }

    /** Refuses the link from the directory of pmxcfs to Quorate's, which the package {@code quorate-compat} creates. */
    void checkSeparateDatabases(Plan plan) throws IOException {
        var directory = FileTrees.parent(pmxcfsDatabase());
        var own = home.resolve("db");
        if (Files.exists(directory) && Files.exists(own) && Files.isSameFile(directory, own)) {
            plan.error(directory + " is a link to " + own
                    + ", so it has no database of pmxcfs; remove the package quorate-compat, or the link");
        }
    }

    /** Returns whether pmxcfs runs, also outside of systemd. */
    boolean pmxcfsRuns() {
        try {
            long pid = Long.parseLong(
                    LimitedInput.text(root.resolve("run/pve-cluster.pid")).strip());
            return LimitedInput.text(Path.of("/proc/" + pid + "/comm")).strip().equals("pmxcfs");
        } catch (IOException | NumberFormatException _) {
            return false;
        }
    }

    /** Keeps a node from starting in the home until the lock is closed. */
    HomeLock lockHome() throws StartException {
        var directories = new HomeDirectories(home);
        directories.create();
        return HomeLock.take(directories);
    }

    /** Returns why the Quorate node is not quorate and synchronized; an empty text if it is. */
    String whyNotReady() {
        var answer = BoundedCommands.shell(home, "node:state", STATE_TIMEOUT);
        if (answer.exitCode() != 0) {
            return "it does not respond: " + answer.errors().strip();
        }
        var state = answer.output().lines().toList();
        if (!state.contains("quorate=yes")) {
            return "it is not quorate";
        }
        if (!state.contains("tree=synced")) {
            return "its cluster file system is not synchronized";
        }
        return List.of("mounted=yes", "mount=none").stream().anyMatch(state::contains)
                ? ""
                : "its cluster file system is not mounted";
    }
}
