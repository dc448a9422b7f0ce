package org.quorate.guest.qemu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Moves a VM out of the node's systemd service into a scope of its own, so that nothing done to the service reaches it. */
final class SystemdScope {
    private static final Pattern SERVICE =
            Pattern.compile("(?m)^[0-9]+:(?:name=systemd)?:/system\\.slice/([A-Za-z0-9_.@-]+\\.service)$");

    private SystemdScope() {}

    /** Does nothing unless the process is in a system service. A failure is only logged, because the packaged unit spares its children. */
    static void adopt(long guest, MachineProcess process, Consumer<String> log) throws InterruptedException {
        var service = service(process.read("cgroup"));
        if (service.isEmpty() || !Files.isDirectory(Path.of("/run/systemd/system"))) {
            return;
        }
        try {
            Program.BUSCTL.run(call(guest, process.pid(), service.get()), Duration.ofSeconds(30));
        } catch (IOException e) {
            log.accept("the VM stays in the control group of " + service.get() + ": " + e.getMessage());
        }
    }

    static Optional<String> service(String cgroups) {
        return SERVICE.matcher(cgroups).results().map(match -> match.group(1)).findFirst();
    }

    static List<String> call(long guest, long pid, String service) {
        var words = new ArrayList<>(List.of("--", "call", "org.freedesktop.systemd1", "/org/freedesktop/systemd1"));
        words.addAll(List.of("org.freedesktop.systemd1.Manager", "StartTransientUnit", "ssa(sv)a(sa(sv))"));
        words.addAll(List.of("quorate-vm-" + guest + "-" + pid + ".scope", "fail", "4"));
        words.addAll(List.of("PIDs", "au", "1", Long.toString(pid)));
        words.addAll(List.of("Slice", "s", "machine.slice"));
        words.addAll(List.of("CollectMode", "s", "inactive-or-failed"));
        // When the machine shuts down, the node must be able to stop or migrate the guest before systemd ends it.
        words.addAll(List.of("Before", "as", "1", service));
        words.add("0");
        return words;
    }
}
