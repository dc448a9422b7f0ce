package org.quorate.guest.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.quorate.pve.formats.GuestType;

/**
 * Detects the guests that run on this machine, by the PID files and control groups that Proxmox VE creates for them.
 *
 * @param root the root of the machine's file system
 */
record GuestProcesses(Path root) {
    boolean isRunning(GuestType type, long vmid) {
        if (type == GuestType.LXC) {
            return read("sys/fs/cgroup/lxc/" + vmid + "/cgroup.events").contains("populated 1");
        }
        var pid = read("run/qemu-server/" + vmid + ".pid").strip();
        // After a crash the file remains, and another process can have the PID.
        return pid.matches("[0-9]+") && read("proc/" + pid + "/cmdline").contains("\0-id\0" + vmid + "\0");
    }

    private String read(String path) {
        try {
            return Files.readString(root.resolve(path), ISO_8859_1);
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + root.resolve(path) + " to check whether the guest runs", e);
        }
    }
}
