package org.quorate.host;

import static org.quorate.host.JsonFields.number;
import static org.quorate.host.JsonFields.objects;
import static org.quorate.host.JsonFields.text;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Reply;

/** Lists the disks of this machine with lsblk, and reads their health with smartctl. */
public final class Disks {
    private static final String COLUMNS =
            "NAME,PATH,TYPE,SIZE,MODEL,SERIAL,VENDOR,WWN,ROTA,TRAN,PTTYPE,FSTYPE,MOUNTPOINT";

    /** Devices that lsblk calls disks, although they are memory, volumes or remote. */
    private static final Pattern VIRTUAL = Pattern.compile("/dev/(zram|ram|zd|rbd|nbd|drbd)[0-9]+");

    private static final Map<String, String> USES = Map.of("LVM2_member", "LVM", "zfs_member", "ZFS");
    private static final String UNKNOWN = "unknown";

    private final JsonProgram lsblk;
    private final JsonProgram smartctl;

    /** A disk, or a partition of the disk {@code parent}. {@code used} is absent if nothing uses it. */
    public record Disk(
            String devpath,
            long size,
            boolean gpt,
            String type,
            Optional<String> used,
            boolean mounted,
            String model,
            String serial,
            String vendor,
            String wwn,
            Optional<String> parent)
            implements Reply {}

    /** A disk with its {@linkplain Smart health}. */
    public record Listed(@Inline Disk disk, String health, Optional<Long> wearout) implements Reply {}

    Disks(JsonProgram lsblk, JsonProgram smartctl) {
        this.lsblk = lsblk;
        this.smartctl = smartctl;
    }

    /** Lists the disks. Once the SMART queries together have exceeded the timeout, the remaining disks have unknown health. */
    List<Listed> list(boolean partitions, boolean withHealth) throws InterruptedException {
        var disks = disks();
        var listed = new ArrayList<Listed>();
        long start = System.nanoTime();
        for (var disk : disks) {
            boolean whole = disk.parent().isEmpty();
            if (whole || partitions) {
                boolean inTime = System.nanoTime() - start < smartctl.timeout().toNanos();
                var smart = withHealth && whole && inTime ? smartIfAwake(disk) : Smart.UNKNOWN;
                listed.add(new Listed(disk, smart.health(), smart.wearout()));
            }
        }
        return listed;
    }

    private Smart smartIfAwake(Disk disk) throws InterruptedException {
        try {
            return Smart.of(smartctl.run("--json", "-H", "-A", "-n", "standby", disk.devpath()));
        } catch (IOException _) {
            return Smart.UNKNOWN; // disks/smart gives the reason
        }
    }

    /** Reads the SMART data. Only a listed device is passed to smartctl. */
    Smart smart(String path) throws InterruptedException {
        var disk = disks().stream()
                .filter(listed -> listed.devpath().equals(path))
                .findFirst()
                .orElseThrow(() -> OperationException.notFound("disk '" + path + "'"));
        try {
            return Smart.of(smartctl.run("--json=o", "-H", "-A", disk.parent().orElse(disk.devpath())));
        } catch (IOException e) {
            throw OperationException.conflict("cannot read the SMART data of " + path + ": " + e.getMessage()
                    + "; check the disk, and that smartmontools 7 or newer is installed");
        }
    }

    private List<Disk> disks() throws InterruptedException {
        JsonObject output;
        try {
            output = lsblk.run("--json", "--bytes", "--output", COLUMNS);
        } catch (IOException e) {
            throw OperationException.conflict(
                    "cannot list the disks: " + e.getMessage() + "; check that lsblk works on this node");
        }
        var disks = new ArrayList<Disk>();
        for (var device : objects(output, "blockdevices")) {
            var path = device.getString("path", "");
            if (isOfType(device, "disk")
                    && number(device, "size").orElse(0L) > 0
                    && !VIRTUAL.matcher(path).matches()) {
                disks.add(disk(device, device, Optional.empty()));
                objects(device, "children").stream()
                        .filter(child -> isOfType(child, "part"))
                        .forEach(partition -> disks.add(disk(partition, device, Optional.of(path))));
            }
        }
        return disks;
    }

    private static Disk disk(JsonObject device, JsonObject hardware, Optional<String> parent) {
        return new Disk(
                device.getString("path", ""),
                number(device, "size").orElse(0L),
                hardware.getString("pttype", "").equals("gpt"),
                parent.isPresent() ? "partition" : type(device),
                use(device),
                text(device, "mountpoint").isPresent(),
                text(hardware, "model").orElse(UNKNOWN),
                text(hardware, "serial").orElse(UNKNOWN),
                text(hardware, "vendor").orElse(UNKNOWN),
                text(hardware, "wwn").orElse(UNKNOWN),
                parent);
    }

    private static String type(JsonObject device) {
        var transport = device.getString("tran", "");
        if (transport.equals("nvme") || transport.equals("usb")) {
            return transport;
        }
        return device.getBoolean("rota", true) ? "hdd" : "ssd";
    }

    private static Optional<String> use(JsonObject device) {
        var children = objects(device, "children");
        var holder = children.stream().anyMatch(child -> isOfType(child, "part")) ? "partitions" : "Device Mapper";
        return text(device, "fstype")
                .map(content -> USES.getOrDefault(content, content))
                .or(() -> text(device, "mountpoint").map(_ -> "mounted"))
                .or(() -> children.isEmpty() ? Optional.empty() : Optional.of(holder));
    }

    private static boolean isOfType(JsonObject device, String type) {
        return device.getString("type", "").equals(type);
    }
}
