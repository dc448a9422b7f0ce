package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.quorate.support.Programs;

/**
 * Writes a new private file through a child process, so that the node has no descriptor of it. Every program that the node starts would inherit
 * that descriptor and close it, and NFS, CIFS and FUSE wait for their server at each close. A dead target would thus block starts and fence agents.
 */
final class DraftWriter extends OutputStream {
    private static final int MAX_MESSAGE_BYTES = 1000;

    /** Prints an empty line once it has created the file. */
    private static final String SCRIPT = "umask 077; set -C; exec 3>\"$1\" && echo && exec cat >&3 3>&-";

    private final Process process;

    /** Creates the file, which must not exist. */
    DraftWriter(Path file) throws IOException {
        process = Programs.command(
                        "sh", "-c", SCRIPT, "sh", file.toAbsolutePath().toString())
                .input(ProcessBuilder.Redirect.PIPE)
                .errors(ProcessBuilder.Redirect.PIPE)
                .asWorkload()
                .start();
        if (process.getInputStream().read() < 0) {
            throw failure();
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int length) throws IOException {
        try {
            process.getOutputStream().write(data, offset, length);
        } catch (IOException e) {
            throw brokenPipe(e);
        }
    }

    /** Returns when the child has closed the file, and fails if any write has failed. */
    @Override
    public void close() throws IOException {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw brokenPipe(e);
        }
        if (exitCode() != 0) {
            throw failure();
        }
    }

    /** Ends a write that blocks. Can be called on any thread, unlike {@link Process#destroyForcibly}, which waits for that write. */
    void kill() {
        process.toHandle().destroyForcibly();
    }

    /** The child knows the reason. */
    private IOException brokenPipe(IOException error) throws IOException {
        var failure = failure();
        failure.addSuppressed(error);
        return failure;
    }

    private IOException failure() throws IOException {
        int code = exitCode();
        var message = new String(process.getErrorStream().readNBytes(MAX_MESSAGE_BYTES), UTF_8).strip();
        return new IOException(message.isEmpty() ? "the writing process has ended with exit code " + code : message);
    }

    private int exitCode() throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException _) {
            kill();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
