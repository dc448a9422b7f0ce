package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Locale;
import org.quorate.guest.qemu.config.Host;
import org.quorate.guest.qemu.config.Tpm;

/**
 * Locates the files of one VM's process.
 *
 * @param directory accessible only to the node's user. A launch creates it empty, and a stop deletes it with all its files, so other
 *     sockets of the VM belong here too.
 */
public record MachineFiles(Path directory) {
    private static final int MAX_MESSAGE_BYTES = 2048;

    /** Returns the file in which QEMU records its process ID. */
    public Path pid() {
        return directory.resolve("pid");
    }

    /** Returns the file with QEMU's error messages. */
    public Path log() {
        return directory.resolve("log");
    }

    /** Returns a QMP socket. */
    public Path monitor(Monitor monitor) {
        return directory.resolve(monitor.name().toLowerCase(Locale.ROOT));
    }

    /** Returns the socket of a serial port, such as {@code serial0}. */
    public Path serial(String key) {
        return directory.resolve(key);
    }

    /** Returns the socket of the guest agent's channel. */
    public Path agent() {
        return directory.resolve(Host.AGENT);
    }

    /** Returns the VNC socket of the display. */
    public Path display() {
        return directory.resolve(Host.DISPLAY);
    }

    /** Returns the symbolic link to the volume of the TPM, if the VM has one. */
    public Path tpmState() {
        return directory.resolve(Tpm.KEY);
    }

    /** Returns the file that exists if snapshots are to freeze the guest's file systems. */
    Path freezable() {
        return directory.resolve("freezable");
    }

    /** Returns the file that exists while a snapshot may have frozen them. */
    Path frozen() {
        return directory.resolve("frozen");
    }

    /** Returns the file that exists from a pause to the next resume. QEMU does not record the pause of a VM that it has halted. */
    Path held() {
        return directory.resolve("held");
    }

    /** Returns the file that exists while a snapshot may have paused the VM. */
    Path paused() {
        return directory.resolve("paused");
    }

    /** Returns the end of QEMU's error messages; empty text if there are none. */
    public String lastMessages() {
        try (var input = Files.newInputStream(log())) {
            input.skipNBytes(Math.max(0, Files.size(log()) - MAX_MESSAGE_BYTES));
            return new String(input.readNBytes(MAX_MESSAGE_BYTES), UTF_8).strip();
        } catch (IOException _) {
            return "";
        }
    }

    /** Returns the file that names the process's layout. Release 0.2.0 does not write it. */
    Path layout() {
        return directory.resolve("layout");
    }

    /** Returns the file that exists until a launch has connected the VM. */
    Path incomplete() {
        return directory.resolve("incomplete");
    }

    void create() throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    void delete() throws IOException {
        deleteTree(directory);
    }

    static void deleteTree(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (NoSuchFileException _) {
            // The VM has not run since the last stop.
        } catch (UncheckedIOException e) {
            throw new IOException("cannot delete " + directory + ": " + e.getMessage(), e);
        }
    }
}
