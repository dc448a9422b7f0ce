package org.quorate.quorum.qnetd;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.support.ProgramExit;
import org.quorate.support.ProgramTimeoutException;
import org.quorate.support.Programs;

/** Reads the database that {@code corosync-qdevice-net-certutil} fills, with the programs of NSS. Writes no file. */
record NssDatabase(Path directory) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    boolean exists() {
        return Files.isDirectory(directory);
    }

    /** Returns the QNetd CA certificate in DER. */
    byte[] authority() throws IOException, InterruptedException {
        return run(List.of("certutil", "-L", "-r", "-n", "QNet CA"));
    }

    /** Returns the cluster's certificate in DER. */
    byte[] certificate() throws IOException, InterruptedException {
        return run(List.of("certutil", "-L", "-r", "-n", "Cluster Cert"));
    }

    /** Returns the cluster's certificate with its key, whose password is empty. Takes up to a second of processor time. */
    KeyStore keys() throws IOException, InterruptedException, GeneralSecurityException {
        // Unlike /dev/stdout, this path cannot be deleted as the remains of a failed export.
        var command = new ArrayList<>(
                List.of("pk12util", "-o", "/proc/self/fd/1", "-n", "Cluster Cert", "-W", "", "-C", "NONE"));
        var password = directory.resolve("pwdfile.txt");
        command.addAll(
                Files.exists(password) && Files.size(password) > 0
                        ? List.of("-k", password.toString())
                        : List.of("-K", ""));
        var keys = KeyStore.getInstance("PKCS12");
        keys.load(
                new ByteArrayInputStream(run(command)),
                null); // skips the slow integrity check, which a pipe does not need
        return keys;
    }

    /** Returns the output of a program. */
    private byte[] run(List<String> command) throws IOException, InterruptedException {
        var line = new ArrayList<>(command);
        line.addAll(List.of("-d", directory.toString()));
        ProgramExit result;
        try {
            result = Programs.command(line).inheritEnvironment().run(TIMEOUT);
        } catch (ProgramTimeoutException e) {
            throw new IOException(
                    command.getFirst() + " did not read " + directory + " within " + TIMEOUT.toSeconds() + " s", e);
        } catch (IOException e) {
            throw new IOException(directory + " cannot be read (" + e.getMessage() + "); install libnss3-tools", e);
        }
        if (result.status() != 0) {
            var reason = result.errors().strip().replace('\n', ' ');
            throw new IOException(directory + " cannot be used (" + reason + "); " + Certificates.REMEDY);
        }
        return result.bytes();
    }
}
