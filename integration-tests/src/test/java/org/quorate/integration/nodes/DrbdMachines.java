package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.integration.corosync.Command;

/** Real DRBD in the two virtual machines of {@code src/test/drbd/machines}. Node 1 is machine {@code a}. */
final class DrbdMachines implements DrbdPair, AutoCloseable {
    private static final String PROGRAM = "src/test/drbd/machines";

    /** Keeps the downloaded packages between runs. */
    private static final Path DIRECTORY = Path.of("target/drbd-machines").toAbsolutePath();

    private final List<Process> machines = new ArrayList<>();

    /** Boots both machines, and leaves the resource connected with two primaries. */
    void start() throws IOException {
        Requires.programs("apt-get", "busybox", "depmod", "lvm", "qemu-system-x86_64", "socat");
        command("build").output();
        for (int node = 1; node <= 2; node++) {
            Files.deleteIfExists(file(node, "console"));
            machines.add(new ProcessBuilder(command("boot", name(node)).words())
                    .redirectErrorStream(true)
                    .redirectOutput(file(node, "log").toFile())
                    .start());
        }
        for (int node = 1; node <= 2; node++) {
            var console = file(node, "console");
            Await.within(
                    Duration.ofMinutes(4),
                    "the machine has booted; see " + console + " and " + file(node, "log"),
                    () -> Files.readString(console).contains("machine is ready"));
            shell(node, "drbdadm create-md --force r0 && drbdadm up r0 && snapshot");
        }
        Await.match("Connected", () -> shell(1, "drbdadm cstate r0"));
        shell(1, "drbdadm new-current-uuid --clear-bitmap r0/0 && drbdadm primary r0");
        Await.match("Secondary/Primary ds:UpToDate/UpToDate", () -> shell(2, "cat /proc/drbd"));
        shell(2, "drbdadm primary r0");
    }

    /** Returns the directory that the machine mounts at {@code /host}, and that is the node's setting {@code root}. */
    Path root(int node) {
        return file(node, "root");
    }

    /** Runs a script that must succeed, and returns its output. */
    String shell(int node, String script) {
        return command("run", name(node), "sh", "-c", script).output();
    }

    @Override
    public Command.Answer run(int node, String command) {
        return command(("run " + name(node) + " " + command).split(" ")).run();
    }

    @Override
    public void link(boolean up) {
        shell(1, "ip link set eth0 " + (up ? "up" : "down"));
    }

    @Override
    public void startGuest(int node, int id) {
        startGuest(node, id, "/dev/drbd0");
    }

    /** Starts a process with a VM's arguments that holds a device open. */
    void startGuest(int node, int id, String device) {
        shell(node, """
                set -e
                rm -f /guest.pid
                exec 3<>%s
                sh -c 'echo $$ >/guest.pid; while :; do sleep 1000 3<&-; done' kvm -qmp none -pidfile /run/qemu-server/%d.pid &
                until [ -s /guest.pid ]; do sleep 1; done
                snapshot $!
                """.formatted(device, id));
    }

    @Override
    public void stopGuest(int node) {
        shell(node, "pid=$(cat /guest.pid); kill -9 $pid; while [ -e /proc/$pid/fd/3 ]; do sleep 1; done; snapshot");
    }

    /** Waits until the kernel resets the machine, which ends QEMU, and returns the console's output. */
    String awaitReset(int node) throws IOException {
        var machine = machines.get(node - 1);
        Await.until("machine " + name(node) + " resets", () -> !machine.isAlive());
        assertThat(machine.exitValue()).isZero();
        return Files.readString(file(node, "console"));
    }

    @Override
    public void close() {
        machines.forEach(machine -> machine.destroyForcibly().onExit().join());
    }

    private static Command command(String... arguments) {
        var words = new ArrayList<>(List.of(
                "env", "JAVA_HOME=" + System.getProperty("java.home"), PROGRAM, arguments[0], DIRECTORY.toString()));
        words.addAll(List.of(arguments).subList(1, arguments.length));
        return new Command(words);
    }

    private static Path file(int node, String suffix) {
        return DIRECTORY.resolve(name(node) + "." + suffix);
    }

    private static String name(int node) {
        return node == 1 ? "a" : "b";
    }
}
