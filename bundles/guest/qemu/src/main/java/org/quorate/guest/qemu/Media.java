package org.quorate.guest.qemu;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.CommandLine;
import org.quorate.guest.qemu.config.VmConfig;

/** Changes the medium of a CD drive. The block nodes end up as a launch with the new setting would create them. */
final class Media {
    private static final int ATTEMPTS = 10;

    private Media() {}

    /** Returns false if the process has no CD drive with this key. A failure can leave the drive empty. */
    static boolean change(Qmp qmp, long pid, GuestSpec guest, String key) throws IOException, InterruptedException {
        var drives = qmp.execute("query-block").asJsonArray().getValuesAs(JsonObject.class);
        if (drives.stream()
                .noneMatch(drive -> drive.getString("qdev", "").equals(key) && drive.getBoolean("removable"))) {
            return false;
        }
        var volume = guest.volumes().get(key);
        var node = volume == null
                ? Optional.<JsonObject>empty()
                : Optional.of(CommandLine.medium(new VmConfig(guest), key, Images.inspect(key, volume)));
        var present = OpenDisks.of(qmp, pid).get(key);
        var drive = Map.of("id", key);
        if (volume != null
                && present != null
                && OpenDisks.isSameFile(present, volume.path())
                && drives.stream()
                        .anyMatch(other -> other.getString("qdev", "").equals(key) && other.containsKey("inserted"))) {
            qmp.execute("blockdev-close-tray", drive);
            return true;
        }
        withOpenTray(qmp, key, "blockdev-remove-medium", drive);
        var name = CommandLine.blockNode(key);
        if (present != null) {
            qmp.execute("blockdev-del", Map.of("node-name", name));
        }
        if (node.isPresent()) {
            qmp.execute("blockdev-add", node.get());
            withOpenTray(qmp, key, "blockdev-insert-medium", Map.of("id", key, "node-name", name));
        }
        qmp.execute("blockdev-close-tray", drive);
        return true;
    }

    /** Repeats a refused command, because the guest can close the tray at any time, for example by resetting the controller. */
    private static void withOpenTray(Qmp qmp, String key, String command, Map<String, ?> arguments)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            // The guest locks the tray while it has the medium mounted.
            qmp.execute("blockdev-open-tray", Map.of("id", key, "force", true));
            try {
                qmp.execute(command, arguments);
                return;
            } catch (QmpException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
