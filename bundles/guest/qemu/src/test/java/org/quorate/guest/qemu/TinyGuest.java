package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import jakarta.json.JsonString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.quorate.guest.GuestSpec;
import org.quorate.storage.Volume;
import org.quorate.support.Programs;

/** A boot sector that counts timer ticks at address 0x500, sends a line to the first serial port for each, and obeys the power button. */
final class TinyGuest {
    static final long ID = 100;
    static final Duration TIMEOUT = Duration.ofSeconds(120);

    private static final String CODE = "31c08ed8" // ds = 0
            + "ba0206b80001ef" // enable the ACPI power button
            + "fbf4" // sti; loop: hlt
            + "66ff060005" // inc dword [0x500]
            + "baf803b00aee" // send a line feed
            + "ba0006edf6c40174eb" // loop unless the button was pressed
            + "b204b80020efebe3"; // power off

    private TinyGuest() {}

    static void requireQemu() {
        assumeTrue(Program.QEMU.locate().isPresent(), Program.QEMU.missing());
        assumeTrue(Program.QEMU_IMG.locate().isPresent(), Program.QEMU_IMG.missing());
    }

    static void requireProgram(String name) {
        assumeTrue(new Program(name, name).locate().isPresent(), name + " is not installed");
    }

    /** Runs a script of the test resources, which needs root, and returns its output. */
    static String script(String name, Path... arguments) throws IOException, InterruptedException {
        assumeTrue(System.getProperty("user.name").equals("root"), "root");
        var command =
                Stream.concat(Stream.of(Path.of("src/test/resources", name).toAbsolutePath()), Stream.of(arguments));
        var exit = Programs.command(command.map(Path::toString).toList())
                .inheritEnvironment()
                .mergeErrors()
                .run(Duration.ofMinutes(20));
        assertThat(exit.status()).as(exit.output()).isZero();
        return exit.output();
    }

    static Volume disk(Path file) throws IOException {
        var bytes = Arrays.copyOf(HexFormat.of().parseHex(CODE), 1 << 20);
        bytes[510] = 0x55;
        bytes[511] = (byte) 0xaa;
        return volume(Files.write(file, bytes), "raw");
    }

    static Volume image(Path file, String format, String... options) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of("create", "-f", format));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of(file.toString(), "1M"));
        Program.QEMU_IMG.run(arguments, TIMEOUT);
        return volume(file, format);
    }

    static Volume volume(Path file, String format) {
        return new Volume("test:" + file.getFileName(), file, format, "images", 1 << 20, OptionalLong.of(ID), false);
    }

    /** Returns a guest with 32 MiB, a serial port and the lines of a configuration file. */
    static GuestSpec spec(String lines, Map<String, Volume> volumes) {
        var settings = new HashMap<>(Map.of("memory", "32", "serial0", "socket"));
        lines.lines().map(line -> line.split(": ", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        return new GuestSpec(ID, settings, List.of(), volumes);
    }

    /** Waits for a line with this text on the serial port. */
    static void awaitLine(Path socket, String text) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (var serial = LineSocket.connect(socket, deadline)) {
            var line = serial.readLine(deadline);
            while (!line.contains(text)) {
                line = serial.readLine(deadline);
            }
        }
    }

    static void awaitTick(Machines machines) throws IOException, InterruptedException {
        awaitLine(machines.files(ID).serial("serial0"), "");
    }

    static long count(Machines machines) throws IOException, InterruptedException {
        var dump = human(machines, "xp /1wu 0x500");
        assertThat(dump).contains(":");
        return Long.parseLong(dump.substring(dump.indexOf(':') + 1).strip());
    }

    static String human(Machines machines, String command) throws IOException, InterruptedException {
        try (var qmp = machines.monitor(ID)) {
            return ((JsonString) qmp.execute("human-monitor-command", Map.of("command-line", command))).getString();
        }
    }
}
