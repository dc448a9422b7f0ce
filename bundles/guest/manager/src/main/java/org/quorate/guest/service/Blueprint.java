package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.formats.Values;

/** Everything that defines a guest apart from the data of its volumes. Mutable, and not thread safe. */
final class Blueprint {
    private final GuestId guest;
    private final GuestEditor editor;
    private final byte[] firewall;
    private final Optional<String> layout;

    /** Takes the current section of a configuration, without its lock, unused disks and references to snapshots. */
    Blueprint(GuestId guest, byte[] config, byte[] firewall, Optional<String> layout) {
        this.guest = guest;
        this.firewall = firewall;
        this.layout = layout;
        editor = new GuestEditor(guest.id() + ".conf", guest.type(), config);
        editor.removeSections();
        for (var key : settings().keySet()) {
            if (key.matches("lock|parent|snapstate|snaptime|unused[0-9]+")) {
                editor.remove(key);
            }
        }
    }

    /** Describes a copy of a guest of this node, which may have another ID. */
    static Blueprint of(GuestHost host, GuestFile source, GuestId copy) throws GuestException, InterruptedException {
        var guest = source.guest();
        var layout =
                host.runtime(guest.type()).layout(new GuestSpec(guest.id(), source.settings(), List.of(), Map.of()));
        return new Blueprint(copy, source.edit().bytes(), host.files().bytes(guest.firewallPath()), layout);
    }

    GuestEditor editor() {
        return editor;
    }

    byte[] firewall() {
        return firewall;
    }

    Optional<String> layout() {
        return layout;
    }

    Map<String, String> settings() {
        return editor.config().current().asText();
    }

    GuestSpec spec() {
        return new GuestSpec(guest.id(), settings(), editor.config().current().lxc(), Map.of());
    }

    List<GuestDisk> disks() throws GuestException {
        return Disks.attached(guest, settings());
    }

    void set(Map<String, String> values) throws GuestException {
        try {
            for (var value : values.entrySet()) {
                editor.set(value.getKey(), value.getValue());
            }
        } catch (FormatException e) {
            throw guest.error(Kind.INVALID, e);
        }
    }

    void set(GuestDisk disk) throws GuestException {
        set(Map.of(disk.key(), disk.format()));
    }

    /** Removes a drive, also from the boot order. */
    void remove(GuestDisk disk) throws GuestException {
        editor.remove(disk.key());
        var order = new ArrayList<>(
                Values.list(editor.config().current().property("boot", "order").orElse("")));
        if (order.remove(disk.key())) {
            editor.remove("boot");
            set(order.isEmpty() ? Map.of() : Map.of("boot", "order=" + String.join(";", order)));
        }
        if (disk.key().equals(settings().get("bootdisk"))) {
            editor.remove("bootdisk");
        }
    }

    /** Replaces the generation ID, which tells the guest that it is a copy; if {@code unique}, also the MAC addresses and the SMBIOS UUID. */
    void renewIdentity(Settings generator, boolean unique) throws GuestException {
        var settings = settings();
        var changes = new TreeMap<String, String>();
        if (!settings.getOrDefault("vmgenid", "0").equals("0")) {
            changes.put("vmgenid", UUID.randomUUID().toString());
        }
        for (var setting : settings.entrySet()) {
            if (unique && Settings.isNetwork(setting.getKey())) {
                changes.put(setting.getKey(), generator.withNewMac(setting.getValue()));
            }
        }
        if (unique && guest.isVm()) {
            var parts = new ArrayList<>(Settings.parts(settings.getOrDefault("smbios1", "")));
            parts.removeIf(part -> part.startsWith("uuid="));
            parts.addFirst("uuid=" + UUID.randomUUID());
            changes.put("smbios1", String.join(",", parts));
        }
        set(changes);
    }
}
