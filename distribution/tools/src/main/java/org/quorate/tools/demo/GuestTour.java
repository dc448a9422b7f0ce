package org.quorate.tools.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.cli.client.CommandClient;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** Shows a VM that migrates live and is recovered after its node dies. */
final class GuestTour {
    static final int FENCE_DELAY_SECONDS = 5;

    private static final int MINIMUM_NODES = 3;
    private static final String STORAGE = "shared";
    private static final long ID = 100;
    private static final String QEMU = "qemu-system-x86_64";
    private static final String DISK = "100/vm-100-disk-0.raw";
    private static final Duration TIMEOUT = Duration.ofSeconds(180);
    private static final long POLL_MILLIS = 200;

    /** A count between two line ends, so that it is complete. */
    private static final Pattern COUNT = Pattern.compile("\n([0-9]+)\r");

    /** Restarts a node and waits until it has joined. */
    interface Restart {
        void run(DemoNode node) throws StartException, InterruptedException;
    }

    private interface Probe<T> {
        Optional<T> get() throws StartException, InterruptedException;
    }

    private final DemoCluster cluster;
    private final PrintStream out;
    private final Restart restart;

    GuestTour(DemoCluster cluster, PrintStream out, Restart restart) {
        this.cluster = cluster;
        this.out = out;
        this.restart = restart;
    }

    /** Refuses a demo that cannot show the tour, before anything is created. */
    static void check(DemoOptions options) throws StartException {
        if (options.nodes().orElse(MINIMUM_NODES) < MINIMUM_NODES) {
            throw StartException.usage("--guests needs at least " + MINIMUM_NODES
                    + " nodes, so that the cluster stays quorate when one dies");
        }
        if (!DemoCluster.found(options.directory()).nodes().isEmpty()) {
            throw StartException.usage("--guests needs a new demo, but " + options.directory()
                    + " contains one; omit --guests to start it again, or choose another --dir");
        }
        var path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        if (Stream.of(path.split(File.pathSeparator, -1))
                .noneMatch(directory -> Files.isExecutable(Path.of(directory, QEMU)))) {
            throw StartException.environment("--guests needs " + QEMU + "; install Debian's package qemu-system-x86");
        }
    }

    /** Runs the tour, and returns the node on which the VM runs afterwards. */
    DemoNode run() throws StartException, InterruptedException {
        var first = cluster.nodes().get(0);
        var second = cluster.nodes().get(1);
        configure(first);

        out.println("\n1. Start a VM that counts the seconds in its memory.");
        show(first, "qm:create 100 --name counter --memory 32 --serial0 socket --ide0 demo:" + DISK);
        show(first, "qm:start 100");
        int before = count(first);

        out.println("\n2. Migrate it while it runs.");
        show(first, "qm:migrate 100 " + second.name() + " --online");
        if (count(second) <= before) {
            throw StartException.environment(
                    "VM 100 restarted during its migration; see " + second.home() + "/log/quorate.log");
        }
        out.println("The VM has kept its memory.");

        out.println("\n3. Let HA manage it, and kill its node.");
        show(second, "ha-manager:add vm:100");
        await(
                "HA did not adopt VM 100",
                () -> Optional.of(CommandClient.ask(first.home(), "ha-manager:status")
                                .output())
                        .filter(status -> status.contains("vm:100 (" + second.name() + ", started)")));
        out.println("Killing " + second.name() + " and its VM. The fence device then reports the node as off.");
        long killed = System.nanoTime();
        second.process().ifPresent(ProcessHandle::destroyForcibly);
        DemoGuests.processes(second).forEach(ProcessHandle::destroyForcibly);
        var successor = await(
                "HA did not recover VM 100",
                () -> cluster.nodes().stream()
                        .filter(node -> !node.equals(second)
                                && DemoGuests.process(DemoGuests.directory(node, ID))
                                        .isPresent())
                        .findFirst());
        out.printf(
                Locale.ROOT,
                "HA booted the VM on %s after %.1f s.%n",
                successor.name(),
                (System.nanoTime() - killed) / 1e9);
        count(successor);

        out.println("\n4. Start " + second.name() + " again.");
        restart.run(second);
        show(first, "ha-manager:status");
        out.println();
        return successor;
    }

    /** Creates the disk and the fence agent. Call this before the nodes start. */
    static void createFiles(DemoCluster cluster) throws StartException {
        var storage = cluster.directory().resolve(STORAGE);
        var agent = cluster.directory().resolve("agents/fence_demo");
        try (var script = Objects.requireNonNull(GuestTour.class.getResourceAsStream("fence_demo"))) {
            var disk = storage.resolve("images/" + DISK);
            Files.createDirectories(disk.getParent());
            Files.write(disk, CountingDisk.image());
            Files.createDirectories(agent.getParent());
            Files.copy(script, agent);
            Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            throw StartException.environment(
                    cluster.directory() + " cannot be written (" + IoErrors.describe(e) + "); choose another --dir");
        }
    }

    private void configure(DemoNode first) throws StartException {
        var storage = cluster.directory().resolve(STORAGE);
        var devices = new StringBuilder("device demo fence_demo action=off\n");
        cluster.nodes().forEach(node -> devices.append("connect demo node=%1$s plug=%1$s\n".formatted(node.name())));
        call(
                first,
                "tree:put storage.cfg",
                "dir: demo\n\tpath " + storage + "\n\tcontent images,rootdir,iso,vztmpl\n\tshared 1\n");
        CommandClient.ask(first.home(), "tree:mkdir ha"); // Fails if the HA manager has created it.
        call(first, "tree:put ha/fence.cfg", devices.toString());
    }

    private void show(DemoNode node, String command) throws StartException {
        out.println(node.name() + "$ " + command.replaceFirst(":", " "));
        call(node, command, "").lines().forEach(line -> out.println("  " + line));
    }

    private static String call(DemoNode node, String command, String input) throws StartException {
        var output = new ByteArrayOutputStream();
        if (CommandClient.run(node.home(), command, new ByteArrayInputStream(input.getBytes(UTF_8)), output, output)
                != 0) {
            throw new StartException(
                    StartException.ENVIRONMENT,
                    List.of(
                            node.name() + ": '" + command + "' failed:",
                            output.toString(UTF_8).strip()));
        }
        return output.toString(UTF_8);
    }

    /** Prints and returns the next count on the VM's serial port. */
    private int count(DemoNode node) throws StartException, InterruptedException {
        var socket = UnixDomainSocketAddress.of(DemoGuests.directory(node, ID).resolve("serial0"));
        var received = ByteBuffer.allocate(4096);
        try (var port = await("VM 100 has no serial port", () -> connect(socket))) {
            port.configureBlocking(false);
            int count = await("VM 100 printed nothing", () -> {
                try {
                    port.read(received);
                } catch (IOException e) {
                    throw StartException.environment(
                            "VM 100 on " + node.name() + " has stopped: " + IoErrors.describe(e));
                }
                return COUNT.matcher(new String(received.array(), 0, received.position(), UTF_8))
                        .results()
                        .map(match -> Integer.valueOf(match.group(1)))
                        .findFirst();
            });
            out.println("The VM on " + node.name() + " has counted to " + count + ".");
            return count;
        } catch (IOException e) {
            throw StartException.environment(socket + " cannot be read: " + IoErrors.describe(e));
        }
    }

    private static Optional<SocketChannel> connect(UnixDomainSocketAddress socket) {
        try {
            return Optional.of(SocketChannel.open(socket));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private <T> T await(String failure, Probe<T> probe) throws StartException, InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < TIMEOUT.toNanos()) {
            var result = probe.get();
            if (result.isPresent()) {
                return result.get();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw StartException.environment(
                failure + " within " + TIMEOUT.toSeconds() + " s; see " + cluster.directory() + "/n*/log/quorate.log");
    }
}
