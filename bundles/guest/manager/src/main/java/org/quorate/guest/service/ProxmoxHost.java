package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestType;

/**
 * Detects what Proxmox VE's own programs do on this machine.
 *
 * @param root the root of the machine's file system
 */
record ProxmoxHost(Path root) {
    /** Returns the process of a guest that Proxmox VE has started. The PID of a container is not known, and is 0. */
    Optional<GuestActivity> activity(GuestId guest) throws GuestException {
        long id = guest.id();
        if (!guest.isVm()) {
            return running(read("sys/fs/cgroup/lxc/" + id + "/cgroup.events").contains("populated 1"), "0");
        }
        var pid = read("run/qemu-server/" + id + ".pid").strip();
        // After a crash the file remains, and another process can have the PID.
        return running(
                pid.matches("[0-9]{1,9}") && read("proc/" + pid + "/cmdline").contains("\0-id\0" + id + "\0"), pid);
    }

    /** Lists the guests that have a PID file or a control group of Proxmox VE. */
    Set<Long> mayRun(GuestType type) throws GuestException {
        var directory = root.resolve(type == GuestType.QEMU ? "run/qemu-server" : "sys/fs/cgroup/lxc");
        var name = Pattern.compile(type == GuestType.QEMU ? "([0-9]{1,9})\\.pid" : "([0-9]{1,9})");
        try (var files = Files.list(directory)) {
            return files.map(file -> name.matcher(String.valueOf(file.getFileName())))
                    .filter(Matcher::matches)
                    .map(found -> Long.valueOf(found.group(1)))
                    .collect(Collectors.toSet());
        } catch (NoSuchFileException _) {
            return Set.of();
        } catch (IOException | UncheckedIOException e) {
            throw new GuestException(Kind.FAILED, "cannot read " + directory + " to check which guests run: " + e, e);
        }
    }

    private static Optional<GuestActivity> running(boolean running, String pid) {
        return running ? Optional.of(new GuestActivity(Long.parseLong(pid), "running", Map.of())) : Optional.empty();
    }

    /** Returns whether Proxmox VE starts the {@code onboot} guests, or has done so since the machine booted. */
    boolean startsGuests() {
        return runs("pve-guests.service");
    }

    /** Returns whether Proxmox VE runs the jobs of {@code jobs.cfg}. */
    boolean runsJobs() {
        return runs("pvescheduler.service");
    }

    /** Returns whether a unit is active, or will be started at boot. */
    private boolean runs(String unit) {
        var units = root.resolve("etc/systemd/system");
        boolean masked = Files.exists(units.resolve(unit)) && !Files.isRegularFile(units.resolve(unit));
        return Files.exists(root.resolve("run/systemd/units/invocation:" + unit), LinkOption.NOFOLLOW_LINKS)
                || (!masked && Files.exists(units.resolve("multi-user.target.wants/" + unit)));
    }

    private String read(String path) throws GuestException {
        try {
            return Files.readString(root.resolve(path), ISO_8859_1);
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw new GuestException(
                    Kind.FAILED, "cannot read " + root.resolve(path) + " to check whether the guest runs: " + e, e);
        }
    }
}
