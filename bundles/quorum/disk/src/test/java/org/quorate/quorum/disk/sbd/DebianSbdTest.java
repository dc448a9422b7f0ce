package org.quorate.quorum.disk.sbd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.SbdMessage.Command;

/** Compares the format with Debian's {@code sbd} on loop devices. Starts no daemon and opens no watchdog. */
@Tag("system")
@Timeout(60)
class DebianSbdTest {
    private static final String SBD = "/usr/sbin/sbd";

    private String loop = "";

    @ParameterizedTest
    @ValueSource(ints = {512, 4096})
    void readsWhatTheProgramWrites(int sectorBytes, @TempDir Path directory) throws Exception {
        attach(directory, sectorBytes);
        sbd("-1", "7", "-2", "0", "-4", "0", "create");
        sbd("allocate", "n1");
        sbd("allocate", "N2");
        try (var disk = SbdDisk.open(BlockDevice::open, Path.of(loop))) {
            var header = disk.header();
            assertThat(header)
                    .isEqualTo(new SbdHeader(header.uuid(), 255, sectorBytes, 7, 0, 1, header.msgwaitSeconds()));
            assertThat(sbd("dump"))
                    .contains(header.uuid().toString(), "(msgwait)  : " + header.msgwaitSeconds() + "\n");
            var reader = new ReaderRecord(UUID.randomUUID(), UUID.randomUUID(), 15, 3);
            disk.publish(disk.require("n2"), reader);
            sbd("allocate", "n2");
            for (var command : List.of(Command.TEST, Command.RESET, Command.OFF, Command.EXIT, Command.CRASHDUMP)) {
                disk.send(disk.require("n2"), new SbdMessage(Command.RESET, "n1", 9));
                sbd("-n", "admin", "message", "n2", command.label());
                assertThat(disk.slot(1).message()).isEqualTo(new SbdMessage(command, "admin", 0));
            }
            assertThat(disk.slot(1).reader()).contains(reader);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 4096})
    void theProgramReadsWhatIsWritten(int sectorBytes, @TempDir Path directory) throws Exception {
        attach(directory, sectorBytes);
        var header = SbdHeader.create(sectorBytes, 20, 45);
        try (var device = BlockDevice.open(Path.of(loop))) {
            header.format(device);
        }
        assertThat(sbd("dump").replaceAll(" +", " "))
                .contains("version : 2.1", header.uuid().toString(), "slots : 255", "size : " + sectorBytes)
                .contains("(watchdog) : 20", "(allocate) : 2", "(loop) : 1", "(msgwait) : 45");
        try (var disk = SbdDisk.open(BlockDevice::open, Path.of(loop))) {
            disk.claim("n1");
            disk.claim("n2");
            disk.publish(disk.require("n2"), new ReaderRecord(UUID.randomUUID(), UUID.randomUUID(), 15, 0));
            disk.send(disk.require("n2"), new SbdMessage(Command.RESET, "n1", 9));
            sbd("allocate", "n2");
            assertThat(sbd("list").lines().map(String::strip)).containsExactly("0\tn1\tclear", "1\tn2\treset\tn1");
        }
    }

    private void attach(Path directory, int sectorBytes) throws Exception {
        assumeTrue(Files.isExecutable(Path.of(SBD)), "the package sbd is not installed");
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "loop devices need root");
        var file = Files.write(directory.resolve("disk"), new byte[4 << 20]);
        loop = run(List.of("losetup", "--find", "--show", "--sector-size", "" + sectorBytes, file.toString()))
                .strip();
    }

    @AfterEach
    void detach() throws Exception {
        if (!loop.isEmpty()) run(List.of("losetup", "--detach", loop));
    }

    private String sbd(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(SBD, "-R", "-d", loop));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private static String run(List<String> command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(command + ": " + output).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
