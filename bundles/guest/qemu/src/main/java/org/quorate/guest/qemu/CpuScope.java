package org.quorate.guest.qemu;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.guest.qemu.config.CpuShare;
import org.quorate.support.Systemd;

/** Applies {@code cpuunits} and {@code cpulimit} to the systemd scope of a VM. */
final class CpuScope {
    private CpuScope() {}

    /** Without a scope, a weight is only reported, but a limit fails. */
    static void apply(long id, CpuShare share, MachineProcess process, Consumer<String> log)
            throws IOException, InterruptedException {
        if (share.equals(CpuShare.DEFAULT)) {
            return;
        }
        var scope = Pattern.compile("(?m)/(quorate-vm-" + id + "-[0-9a-f]+\\.scope)$")
                .matcher(process.read("cgroup"));
        if (scope.find()) {
            Systemd.run(List.of(
                    "systemctl",
                    "set-property",
                    "--runtime",
                    scope.group(1),
                    "CPUWeight=" + share.weight(),
                    "CPUQuota=" + (share.percent() == 0 ? "" : share.percent() + "%")));
        } else if (share.percent() > 0) {
            throw new IOException(
                    "cpulimit: the VM has no systemd scope; run the node as a system service, or remove the key");
        } else {
            log.accept(
                    "cpuunits: has no effect, because the VM has no systemd scope; run the node as a system service");
        }
    }
}
