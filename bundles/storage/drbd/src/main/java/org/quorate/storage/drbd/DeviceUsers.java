package org.quorate.storage.drbd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Names;
import org.quorate.support.LocalFiles;

/**
 * Finds what uses DRBD devices, directly or through stacked devices, in {@code /sys} and {@code /proc}. The scan explains a refusal in
 * advance; a user that it misses still makes the kernel refuse the demotion.
 */
final class DeviceUsers {
    /** The control group of a container of Proxmox VE, plain LXC or Quorate. */
    private static final Pattern CONTAINER =
            Pattern.compile("/(?:lxc/|lxc\\.payload\\.|quorate-\\p{XDigit}+-ct)([0-9]+)[/\n]");

    private static final Pattern MACHINE = Pattern.compile("\0-pidfile\0[^\0]*/([0-9]+)[./][^/\0]*\0");
    private static final Pattern OWNER = Pattern.compile("/(?:vm|base)-([0-9]+)-");

    /** The device mapper joins the names of group and volume with a hyphen, and doubles the hyphens within them. */
    private static final Pattern MAPPED_VOLUME = Pattern.compile("((?:[^-]|--)+)-((?:[^-]|--)+)");

    private final Path root;
    private final Map<String, String> labelsByPath = new HashMap<>();
    private final Map<String, String> labelsByNumber = new HashMap<>();
    private final Set<String> users = new TreeSet<>();
    private final Set<String> logicalVolumes = new TreeSet<>();

    DeviceUsers(Path root, Copy copy) throws IOException {
        this.root = root;
        for (var volume : copy.volumes()) {
            addDevice("drbd" + volume.minor(), false);
        }
        for (var process : LocalFiles.list(root.resolve("proc"))) {
            if (process.getFileName().toString().matches("[0-9]+")) {
                addProcess(process);
            }
        }
    }

    List<String> users() {
        return List.copyOf(users);
    }

    /** Returns the active logical volumes on which no other device is stacked. */
    List<String> logicalVolumes() {
        return List.copyOf(logicalVolumes);
    }

    private void addDevice(String name, boolean stacked) throws IOException {
        var directory = root.resolve("sys/class/block").resolve(name);
        var mapped = read(directory.resolve("dm/name")).strip();
        var volume = logicalVolume(directory, mapped);
        var label = volume.map(found -> "logical volume " + found)
                .orElse(mapped.isEmpty() ? "/dev/" + name : "/dev/mapper/" + mapped);
        labelsByPath.put("/dev/" + name, label);
        labelsByPath.put("/dev/mapper/" + mapped, label);
        labelsByNumber.put(read(directory.resolve("dev")).strip(), label);
        var holders = LocalFiles.list(directory.resolve("holders"));
        for (var holder : holders) {
            addDevice(holder.getFileName().toString(), true);
        }
        if (stacked && holders.isEmpty()) {
            volume.ifPresentOrElse(logicalVolumes::add, () -> users.add("the device " + label + " is stacked on it"));
        }
    }

    private static Optional<String> logicalVolume(Path directory, String mapped) {
        var parts = MAPPED_VOLUME.matcher(mapped);
        return read(directory.resolve("dm/uuid")).startsWith("LVM-") && parts.matches()
                ? Optional.of((parts.group(1) + "/" + parts.group(2)).replace("--", "-"))
                        .filter(Names::isLogicalVolume)
                : Optional.empty();
    }

    private void addProcess(Path process) {
        try {
            for (var descriptor : LocalFiles.list(process.resolve("fd"))) {
                var label = labelsByPath.get(target(descriptor));
                if (label != null) {
                    var name = "process " + process.getFileName() + " ("
                            + read(process.resolve("comm")).strip() + ")";
                    users.add(guest(process)
                                    .map(guest -> guest + ", " + name + ",")
                                    .orElse(name) + " has " + withOwner(label) + " open");
                }
            }
        } catch (IOException _) {
            // The process has exited, or belongs to another user.
        }
        for (var mount : read(process.resolve("mountinfo")).lines().toList()) {
            var fields = mount.split(" ", 6);
            var label = fields.length == 6 ? labelsByNumber.get(fields[2]) : null;
            if (label != null) {
                users.add(withOwner(label) + " is mounted at " + fields[4]
                        + match(CONTAINER, read(process.resolve("cgroup")))
                                .map(id -> " in container " + id)
                                .orElse(""));
            }
        }
    }

    private static Optional<String> guest(Path process) {
        var arguments = read(process.resolve("cmdline"));
        return match(MACHINE, arguments)
                .filter(_ -> arguments.contains("\0-qmp\0") || arguments.contains("\0-mon\0"))
                .map(id -> "VM " + id)
                .or(() -> match(CONTAINER, read(process.resolve("cgroup"))).map(id -> "container " + id));
    }

    private static String withOwner(String label) {
        return label + match(OWNER, label).map(id -> " of guest " + id).orElse("");
    }

    private static Optional<String> match(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(result -> result.group(1));
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException _) {
            return ""; // closed meanwhile
        }
    }

    /** Returns an empty text for an attribute that the device lacks, or a process that has exited. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }
}
