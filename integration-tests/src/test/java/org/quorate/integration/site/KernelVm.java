package org.quorate.integration.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.integration.corosync.Command.Answer;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Requires;
import org.quorate.integration.packages.Debian;
import org.quorate.integration.packages.Packages;

/** An emulated machine with Debian's kernel, systemd, the packages, nested KVM, a watchdog, a BMC and the empty disk {@code /dev/vdb}. */
public final class KernelVm implements AutoCloseable {
    /** A kernel parameter that keeps the node stopped, which saves most of a boot's time. */
    public static final String WITHOUT_NODE = "systemd.mask=quorate.service";

    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final Pattern EVENT = Pattern.compile("\"event\": \"(\\w+)\"(?:.*\"reason\": \"([\\w-]+)\")?");

    private final Path directory;
    private @Nullable Process qemu;

    /** Creates the machine's disks in an empty directory. The machine is off. */
    public KernelVm(Path directory) throws IOException {
        this(directory, Map.of());
    }

    /** Also adds files to the installed system, by absolute path. That is much faster than configuring a running node. */
    public KernelVm(Path directory, Map<String, String> files) throws IOException {
        Requires.mount();
        Requires.programs("gcc", "mkfs.ext4", "socat", "unshare");
        this.directory = directory;
        Packages.copyTo(directory.resolve("share/first"));
        for (var file : files.entrySet()) {
            var path = directory.resolve("overlay" + file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        Scripts.command("kernel-vm", "build", directory, Debian.selected().root())
                .output();
    }

    /** Boots with additional kernel parameters, and waits until the machine accepts commands. The node may still be starting. */
    public void boot(String... parameters) throws IOException {
        if (isOn()) {
            throw new IllegalStateException("the machine is already on");
        }
        cutPower();
        var console = directory.resolve("console");
        var log = directory.resolve("qemu.log");
        Files.writeString(console, "");
        var command = Scripts.command(
                "kernel-vm",
                Stream.concat(Stream.of("boot", directory), Stream.of(parameters))
                        .toArray());
        qemu = new ProcessBuilder(command.words())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Await.within(
                TIMEOUT, "the machine has booted", () -> !isOn() || console().contains("the agent is ready"));
        if (!isOn()) {
            throw new AssertionError("QEMU exited during the boot:\n" + Files.readString(log) + console());
        }
    }

    public boolean isOn() {
        return qemu != null && qemu.isAlive();
    }

    /** Runs a Bash script as root that must succeed, and returns its output and errors. */
    public String run(String script) {
        var answer = attempt(script);
        if (answer.exitCode() != 0) {
            throw new AssertionError(script + "\nexited with " + answer.exitCode() + ":\n" + answer.output());
        }
        return answer.output();
    }

    /** Runs a script that may fail. The exit code is 255 if the machine stops meanwhile. */
    public Answer attempt(String script) {
        var answer = Scripts.command("kernel-vm", "run", directory, script).run();
        System.out.println(
                "[" + LocalTime.now(ZoneOffset.UTC).withNano(0) + "] vm# " + script.strip() + "\n" + answer.output());
        return answer;
    }

    /** Repeats a script until its output contains the pattern, and returns that output. */
    public String await(String script, String pattern) {
        var expected = Pattern.compile(pattern, Pattern.DOTALL);
        var output = new AtomicReference<>("");
        Await.within(TIMEOUT, script + " prints " + pattern, () -> {
            if (!isOn()) {
                throw new AssertionError("the machine is off:\n" + console());
            }
            output.set(attempt(script).output());
            return expected.matcher(output.get()).find();
        });
        return Objects.requireNonNull(output.get());
    }

    /** Starts the self-checking writer on devices of at least 64 MiB, and waits until it has verified them and has written. */
    public WriterStatus startWriter(String... devices) {
        run("block-writer /run/writer " + String.join(" ", devices)
                + " >/run/writer.log 2>&1 &\necho $! >/run/writer.pid");
        Await.within(TIMEOUT, "the writer writes", () -> {
            var status = writerStatus();
            return status.writes() > status.found();
        });
        return writerStatus();
    }

    /** Ends the writer, so that another can be started. */
    public void stopWriter() {
        run("read pid </run/writer.pid; kill $pid; while [ -e /proc/$pid ]; do sleep 0.1; done; rm /run/writer");
    }

    public WriterStatus writerStatus() {
        return WriterStatus.parse(attempt(WriterStatus.COMMAND).output());
    }

    /** Kills QEMU. The machine loses what its kernel has not written to the disks. */
    public void cutPower() throws IOException {
        if (qemu != null) {
            qemu.destroyForcibly().onExit().join();
            qemu.getOutputStream().close();
        }
    }

    /** Saves the disks as a power cut at this moment would leave them. The machine is paused meanwhile, and then continues. */
    public void saveDisks() {
        Scripts.command(
                        "kernel-vm",
                        "save",
                        directory,
                        Objects.requireNonNull(qemu).pid())
                .output();
    }

    /** Cuts the power, and returns to the disks of {@link #saveDisks}. */
    public void restoreDisks() throws IOException {
        cutPower();
        for (var disk : List.of("system.img", "data.img")) {
            Files.move(directory.resolve("saved").resolve(disk), directory.resolve(disk), REPLACE_EXISTING);
        }
    }

    /**
     * Waits until the machine resets or powers off; either leaves it off. Returns the QMP events since the boot, each with its reason
     * if it has one, such as {@code SHUTDOWN guest-reset}. {@code WATCHDOG} stands for the i6300esb; the BMC causes no event of its own.
     */
    public List<String> awaitOff() throws IOException {
        Await.within(TIMEOUT, "the machine is off", () -> !isOn());
        return EVENT.matcher(Files.readString(directory.resolve("events")))
                .results()
                .map(event -> event.group(2) == null ? event.group(1) : event.group(1) + " " + event.group(2))
                .toList();
    }

    /** Returns the serial console's output since the last boot. */
    public String console() throws IOException {
        return Files.readString(directory.resolve("console"), ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        cutPower();
    }
}
