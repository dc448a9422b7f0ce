package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.guest.qemu.config.Tpm;
import org.quorate.storage.Volume;

/** The swtpm process of a VM. It outlives the node, and exits with QEMU. */
record TpmEmulator(MachineFiles files) {
    private static final Program SWTPM = new Program("swtpm", "swtpm");
    private static final Program SETUP = new Program("swtpm_setup", "swtpm-tools");
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String MAGIC = "nilmptws";
    private static final int CHECKED_BYTES = 4 << 20;

    /** Returns whether a volume is empty. Refuses one that swtpm cannot open, or that it would format although it has other data. */
    static boolean check(Volume volume) throws IOException {
        if (!volume.format().equals("raw") || !Files.exists(volume.path())) {
            throw new IOException(Tpm.KEY + ": " + volume.id()
                    + " is not a raw file or block device, which swtpm needs; use another storage or format");
        }
        try (var input = Files.newInputStream(volume.path())) {
            var content = new String(input.readNBytes(CHECKED_BYTES), ISO_8859_1);
            if (!content.startsWith(MAGIC) && content.chars().anyMatch(c -> c != 0)) {
                throw new IOException(Tpm.KEY + ": " + volume.id()
                        + " is neither empty nor the state of a TPM; restore it, or create a new volume");
            }
            return !content.startsWith(MAGIC);
        }
    }

    /**
     * Starts the process, and returns when it listens.
     *
     * @param incoming whether the state arrives by migration; otherwise an empty volume gets a new TPM
     */
    void start(long id, Tpm tpm, Volume volume, boolean incoming) throws IOException, InterruptedException {
        if (check(volume) && !incoming) {
            manufacture(tpm, volume);
        }
        // swtpm cannot escape a comma in the volume's path.
        var state = "file://"
                + Files.createSymbolicLink(files.tpmState(), volume.path().toAbsolutePath());
        SWTPM.runDaemon(
                "tpm-" + id,
                arguments(
                        tpm,
                        "socket",
                        "--tpmstate=backend-uri=" + state + ",mode=0600",
                        "--ctrl=type=unixio,path=" + files.directory().resolve(Tpm.SOCKET),
                        "--pid",
                        "file=" + pidFile(),
                        "--log=file=" + files.directory().resolve("tpm.log"),
                        "--terminate",
                        "--daemon"),
                TIMEOUT);
    }

    /** Uses a scratch file, because swtpm_setup deletes its target first. */
    private void manufacture(Tpm tpm, Volume volume) throws IOException, InterruptedException {
        var scratch = files.directory().resolve("tpm.new");
        SETUP.run(arguments(tpm, "--tpmstate", "file://" + scratch, "--createek", "--lock-nvram"), TIMEOUT);
        Files.write(volume.path(), Files.readAllBytes(scratch), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.delete(scratch);
    }

    private static List<String> arguments(Tpm tpm, String... common) {
        return Stream.concat(Stream.of(common), Stream.of("--tpm2").filter(_ -> tpm.version2()))
                .toList();
    }

    Optional<MachineProcess> process() throws IOException {
        return MachineProcess.find(pidFile());
    }

    private Path pidFile() {
        return files.directory().resolve("tpm.pid");
    }
}
