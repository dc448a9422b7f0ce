package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.access.Pool;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.Values;

/**
 * Checks what a caller may do with one guest. A key that is not listed here needs {@code root@pam}.
 *
 * @param pool the pool of a guest that is being created, whose privileges already count
 */
record Privileges(Caller caller, GuestId guest, Optional<String> pool, GuestFiles files) {
    private static final Map<String, String> VM_KEYS = byKey(Map.of(
            "VM.Config.CPU", "cores cpu cpulimit cpuunits numa smp sockets vcpus",
            "VM.Config.Memory", "allow-ksm balloon memory shares",
            "VM.Config.Disk", "boot bootdisk vmstatestorage",
            "VM.Config.Network", "net",
            "VM.Config.HWType", "acpi audio hotplug kvm machine rng scsihw serial smbios tablet vga watchdog",
            "VM.Config.Cloudinit",
                    "cicustom cipassword citype ciupgrade ciuser ipconfig nameserver searchdomain sshkeys",
            "VM.Config.Options", """
                    agent autostart bios description freeze keyboard localtime migrate_downtime migrate_speed name onboot
                    ostype protection reboot startdate startup tags tdf template vmgenid"""));

    private static final Map<String, String> CONTAINER_KEYS = byKey(Map.of(
            "VM.Config.CPU", "cores cpulimit cpuunits",
            "VM.Config.Memory", "memory swap",
            "VM.Config.Network", "hostname nameserver net searchdomain",
            "VM.Allocate", "features unprivileged",
            "VM.Config.Options", """
                    arch cmode console debug description entrypoint env onboot ostype protection startup tags template
                    timezone tty"""));

    private static final int MAX_VLAN = 4094;

    private static Map<String, String> byKey(Map<String, String> keysByPrivilege) {
        var privileges = new HashMap<String, String>();
        keysByPrivilege.forEach((privilege, keys) -> Values.list(keys).forEach(key -> privileges.put(key, privilege)));
        return Map.copyOf(privileges);
    }

    /** Requires a privilege on the guest. */
    void require(String privilege) throws GuestException {
        if (pool.isEmpty() || !caller.may(privilege, Pool.pathOf(pool.get()))) {
            require(caller, guest.aclPath(), privilege);
        }
    }

    /** Requires one of some privileges on a path. */
    static void require(Caller caller, String path, String... privileges) throws GuestException {
        if (!caller.isRoot() && Stream.of(privileges).noneMatch(privilege -> caller.may(privilege, path))) {
            throw new GuestException(
                    Kind.DENIED, "Permission check failed (" + path + ", " + String.join("|", privileges) + ")");
        }
    }

    /** Requires any privilege to configure the guest, before a reply reveals anything about it. */
    void requireSomeConfig() throws GuestException {
        var privileges = Stream.of("CDROM", "CPU", "Cloudinit", "Disk", "HWType", "Memory", "Network", "Options");
        require(
                caller,
                guest.aclPath(),
                privileges.map(name -> "VM.Config." + name).toArray(String[]::new));
    }

    void requireRoot(String action) throws GuestException {
        if (!caller.isRoot()) {
            var hint =
                    caller.getName().startsWith("root@pam!") ? "; its API token needs root-access=1 and privsep=0" : "";
            throw guest.error(Kind.DENIED, "only root@pam may " + action + hint);
        }
    }

    /**
     * Checks that the caller may set, delete or revert a key. A value that the caller could not set cannot be replaced either.
     *
     * @param values the current value, the pending one if there is one, and the requested one; an empty text stands for an unset key
     * @param unprivileged whether the guest is an unprivileged container
     */
    void requireChange(String key, List<String> values, boolean unprivileged) throws GuestException {
        if (caller.isRoot()) {
            return;
        }
        var present = values.stream().filter(value -> !value.isEmpty()).toList();
        if (GuestDisk.isDisk(guest.type(), key) && !key.equals("vmstate")) {
            requireDisk(key, present);
            return;
        }
        // numaN pins memory to the host's nodes, unlike the flag numa.
        var privilege = (guest.isVm() ? VM_KEYS : CONTAINER_KEYS)
                .get(key.startsWith("numa") ? key : key.replaceFirst("[0-9]+$", ""));
        if (privilege == null || !GuestEditor.isKey(guest.type(), key)) {
            requireRoot("change " + key);
            return;
        }
        require(privilege);
        if (Settings.isNetwork(key)) {
            for (var value : present) {
                requireBridge(key, value);
            }
        } else if (key.startsWith("serial") && !present.stream().allMatch("socket"::equals)) {
            requireRoot("connect " + key + " to a device of the host");
        } else if (key.equals("startup") || (key.equals("unprivileged") && !unprivileged)) {
            require(caller, "/", "Sys.Modify");
        } else if (key.equals("features")) {
            requireFeatures(values, unprivileged);
        } else if (key.equals("cicustom") && !values.getLast().equals(values.getFirst())) {
            for (var snippet : Snippets.custom(values.getLast())) {
                requireVolume(snippet, false);
            }
        } else if (key.startsWith("rng") && present.stream().anyMatch(value -> value.contains("hwrng"))) {
            requireRoot("connect " + key + " to a device of the host");
        } else if (key.equals("tags")) {
            requireTags(values);
        }
    }

    /** Checks the settings of a new guest, apart from access to their volumes. */
    void requireCreation(Map<String, String> settings) throws GuestException {
        for (var setting : settings.entrySet()) {
            requireChange(setting.getKey(), List.of("", setting.getValue()), "1".equals(settings.get("unprivileged")));
        }
    }

    void requireSpace(String storage) throws GuestException {
        require(caller, "/storage/" + storage, "Datastore.AllocateSpace");
    }

    private void requireDisk(String key, List<String> values) throws GuestException {
        if (values.isEmpty()) {
            require("VM.Config.Disk");
        }
        for (var value : values) {
            var disk = Disks.parse(guest, key, value);
            require(guest.isVm() && disk.isCdrom() && !disk.isUnused() ? "VM.Config.CDROM" : "VM.Config.Disk");
            if (disk.isCloudInit()) {
                require("VM.Config.Cloudinit");
            }
            if (!disk.isEmpty() && disk.volumeId().isEmpty()) {
                requireRoot("change " + key + ", because it names a path or device of the host");
            }
        }
    }

    /**
     * Checks that the caller may attach, allocate or unpack a volume.
     *
     * @param referenced whether the configuration already refers to the volume
     */
    void requireVolume(GuestDisk disk, boolean referenced) throws GuestException {
        var id = disk.volumeId();
        if (caller.isRoot() || disk.isEmpty()) {
            return;
        }
        if (id.isEmpty()) {
            requireRoot("use a path or device of the host for " + disk.key());
            return;
        }
        var storage = "/storage/" + id.get().storage();
        var owner = Disks.imageOwner(disk);
        var source = ImportSource.of(disk);
        if (source.isPresent()
                && source.flatMap(Disks::imageOwner)
                        .filter(other -> caller.may("VM.Clone", "/vms/" + other))
                        .isEmpty()) {
            requireVolume(source.get(), false);
        }
        if (disk.requestedBytes().isPresent() || (disk.isCloudInit() && !referenced)) {
            require(caller, storage, "Datastore.AllocateSpace");
        } else if (referenced && Disks.isOwned(guest, disk)) {
            require("VM.Config.Disk");
        } else if (!caller.may("Datastore.Allocate", storage)) {
            if (owner.isEmpty() && !id.get().name().matches("(iso|vztmpl|import)/[^/]+")) {
                require(caller, storage, "Datastore.Allocate");
            }
            require(caller, storage, "Datastore.AllocateSpace", "Datastore.Audit");
            if (Disks.isOwned(guest, disk)) {
                require("VM.Config.Disk");
            } else if (owner.isPresent()) {
                require(caller, "/vms/" + owner.get(), "VM.Config.Disk");
            }
        }
    }

    void requireBridge(String key, String value) throws GuestException {
        var bridges = Settings.values(value, "bridge");
        if (bridges.size() > 1) {
            throw guest.error(Kind.INVALID, key + ": bridge is given twice; remove one");
        }
        for (var bridge : bridges) {
            if (!bridge.matches("[A-Za-z0-9_][A-Za-z0-9_.-]*")) {
                throw guest.error(Kind.INVALID, key + ": '" + bridge + "' is not the name of a bridge");
            }
            var path = "/sdn/zones/" + zoneOf(bridge) + "/" + bridge;
            var vlans = new ArrayList<>(Settings.values(value, "tag"));
            if (vlans.isEmpty()) {
                require(caller, path, "SDN.Use");
            }
            Settings.values(value, "trunks").forEach(trunks -> vlans.addAll(Values.list(trunks)));
            var used = new BitSet();
            for (var range : vlans) {
                if (!range.matches("[1-9][0-9]{0,3}(-[1-9][0-9]{0,3})?")) {
                    throw guest.error(Kind.INVALID, key + ": '" + range + "' is not a VLAN from 1 to " + MAX_VLAN);
                }
                var ends = Stream.of(range.split("-", -1))
                        .mapToInt(Integer::parseInt)
                        .summaryStatistics();
                used.set(ends.getMin(), ends.getMax() + 1);
            }
            for (int vlan : used.stream().toArray()) {
                require(caller, path + "/" + vlan, "SDN.Use");
            }
        }
    }

    private String zoneOf(String bridge) throws GuestException {
        var path = "sdn/vnets.cfg";
        return SectionFile.parse(path, SectionSyntax.STANDARD, files.bytes(path))
                .find("vnet:" + bridge)
                .flatMap(vnet -> vnet.list("zone").stream().findFirst())
                .orElse("localnetwork");
    }

    private void requireFeatures(List<String> values, boolean unprivileged) throws GuestException {
        if (!unprivileged) {
            requireRoot("change the features of a privileged container");
        }
        var others = values.stream()
                .map(value -> Settings.parts(value).stream()
                        .filter(part -> !part.startsWith("nesting="))
                        .collect(Collectors.toSet()))
                .distinct();
        if (others.count() > 1) {
            requireRoot("change features other than nesting");
        }
    }

    /** Applies {@code registered-tags} and {@code user-tag-access} of datacenter.cfg to the tags that are added or removed. */
    private void requireTags(List<String> values) throws GuestException {
        var options = files.datacenter().options();
        var access = options.getOrDefault("user-tag-access", "");
        var mode = Settings.values(access, "user-allow").stream().findFirst().orElse("free");
        var allowed = new HashSet<>(Values.list(String.join(";", Settings.values(access, "user-allow-list"))));
        if (mode.equals("existing")) {
            files.view().guests().all().stream()
                    .flatMap(guest -> guest.config().current().text("tags").stream())
                    .distinct()
                    .forEach(tags -> allowed.addAll(Values.list(tags)));
        }
        var registered = new HashSet<>(Values.list(options.getOrDefault("registered-tags", "")));
        var sets =
                values.stream().map(value -> new HashSet<>(Values.list(value))).toList();
        for (var tag : Values.list(String.join(";", values))) {
            boolean unchanged = sets.stream().allMatch(tags -> tags.contains(tag));
            boolean open = mode.equals("free") || (!mode.equals("none") && allowed.contains(tag));
            if (!unchanged && (registered.contains(tag) || !open)) {
                require(caller, "/", "Sys.Modify");
                return;
            }
        }
    }
}
