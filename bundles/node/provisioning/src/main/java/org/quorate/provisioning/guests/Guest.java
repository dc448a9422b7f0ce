package org.quorate.provisioning.guests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestSettings;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.VolumeId;

/** The configuration file of a guest, and what it refers to. */
record Guest(long id, GuestType type, String node, String path, String text) {
    private static final Pattern PATH =
            Pattern.compile("nodes/([A-Za-z0-9-]+)/(qemu-server|lxc|openvz)/([1-9][0-9]{0,9})\\.conf");
    private static final Set<String> SNIPPET_KEYS = Set.of("hookscript", "cicustom");

    static Optional<Guest> of(String path, byte[] content) {
        var parts = PATH.matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var type = parts.group(2).equals("qemu-server") ? GuestType.QEMU : GuestType.LXC;
        return Optional.of(
                new Guest(Long.parseLong(parts.group(3)), type, parts.group(1), path, new String(content, UTF_8)));
    }

    /** Returns the paths of the other files that belong to the guest, whether they exist or not. */
    List<String> companions() {
        // Without the last two, a VM could get another hardware layout, and cloud-init would repeat its first boot.
        return List.of(FirewallFile.ofGuest(id), "qemu-layout/" + id, "qemu-cloudinit/" + id);
    }

    private GuestConfig config() {
        return GuestConfig.parse(path, type, text.getBytes(UTF_8));
    }

    Optional<String> lock() {
        return config().current().text("lock");
    }

    /** Returns the current and pending settings, and those of the snapshots. */
    List<Map.Entry<String, String>> settings() {
        var config = config();
        return Stream.concat(Stream.of(config.current(), config.next()), config.snapshots().values().stream())
                .map(GuestSettings::asText)
                .flatMap(values -> values.entrySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the disks, CD images and snippets that are on a storage. */
    List<VolumeId> volumes() {
        var volumes = new ArrayList<VolumeId>();
        for (var setting : settings()) {
            if (GuestDisk.isDisk(type, setting.getKey()) || SNIPPET_KEYS.contains(setting.getKey())) {
                for (var part : setting.getValue().split(",", -1)) {
                    VolumeId.parse(part.strip().replaceFirst("^(file|volume|user|network|meta|vendor)=", ""))
                            .ifPresent(volumes::add);
                }
            }
        }
        return volumes;
    }

    /** Returns whether both configurations are of one guest. A new guest with the same ID gets another UUID and other volumes. */
    boolean isVersionOf(Guest other) {
        return equals(other)
                || (uuid().isPresent() && uuid().equals(other.uuid()))
                || (path.equals(other.path)
                        && volumes().stream()
                                .filter(volume -> volume.owner().equals(Optional.of(id)))
                                .anyMatch(other.volumes()::contains));
    }

    private Optional<String> uuid() {
        return config().current().text("smbios1").stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .filter(part -> part.startsWith("uuid="))
                .findFirst();
    }

    /** Returns the content type that a storage must have for a volume of this guest. */
    String contentOf(VolumeId volume) {
        var directory = volume.name().split("/", 2)[0];
        if (directory.equals("iso") || directory.equals("snippets")) {
            return directory;
        }
        return type == GuestType.QEMU ? "images" : "rootdir";
    }

    @Override
    public String toString() {
        return (type == GuestType.QEMU ? "VM " : "CT ") + id;
    }
}
