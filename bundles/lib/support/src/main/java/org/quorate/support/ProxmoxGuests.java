package org.quorate.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Protects the guests of a Proxmox VE host during an operation in which their files are missing for a while, such as a rename or a join.
 *
 * @param file exists during the operation, and has the ID of the boot in which it began
 */
public record ProxmoxGuests(Path file) {
    /** The unit of Proxmox VE's firewall daemon. */
    public static final String FIREWALL = "pve-firewall";

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** Records that the operation begins in this boot. */
    public void begin() throws IOException {
        DurableFiles.writeString(file, Files.readString(BOOT_ID));
    }

    /** Returns whether the operation has begun and not ended. */
    public boolean isUnderWay() {
        return Files.exists(file);
    }

    /** Keeps the firewall's rules as they are. The daemon would drop the rules of the missing guests, and a stop would drop all rules. */
    public void suspendFirewall() throws IOException, InterruptedException {
        signalFirewall("STOP");
    }

    /** Lets the firewall daemon continue. */
    public void resumeFirewall() throws IOException, InterruptedException {
        signalFirewall("CONT");
    }

    private static void signalFirewall(String signal) throws IOException, InterruptedException {
        if (!Systemd.property(FIREWALL, "MainPID").equals("0")) {
            var _ = Systemd.systemctl("kill", "--kill-whom=main", "--signal=" + signal, FIREWALL);
        }
    }

    /** Ends the operation. A host that has booted meanwhile may have found no guests, so it starts its {@code onboot} guests now. */
    public void end() throws IOException, InterruptedException {
        if (!Files.readString(file).equals(Files.readString(BOOT_ID))) {
            var _ = Systemd.run(List.of(
                    "systemd-run",
                    "--no-block",
                    "--property=KillMode=process",
                    "pvesh",
                    "create",
                    "/nodes/localhost/startall"));
        }
        DurableFiles.delete(file);
    }
}
