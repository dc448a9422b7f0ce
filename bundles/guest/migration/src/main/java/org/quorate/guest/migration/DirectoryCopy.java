package org.quorate.guest.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.quorate.storage.Volume;
import org.quorate.support.Programs;
import org.quorate.threads.Supervised;

/** Copies a container's directory volume with GNU tar, which preserves owners, links, devices, holes and extended attributes. */
final class DirectoryCopy {
    private static final List<String> TAR =
            List.of("tar", "--file=-", "--numeric-owner", "--acls", "--xattrs", "--xattrs-include=*");
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_ERROR_BYTES = 1000;

    private DirectoryCopy() {}

    static void send(Volume volume, Channel channel, Progress progress) throws IOException, InterruptedException {
        var checksum = new Checksum();
        try (var tar = new Run(volume, TAR, "--create", "--sparse", "--one-file-system", ".")) {
            var buffer = new byte[BUFFER_BYTES];
            int length;
            while ((length = tar.process.getInputStream().readNBytes(buffer, 0, buffer.length)) > 0) {
                checksum.add(buffer, length);
                channel.send(buffer, length);
                progress.sent(length, -1);
            }
            tar.await();
        }
        channel.sendEnd();
        checksum.confirm(channel);
    }

    static void receive(Volume volume, Channel channel) throws IOException, InterruptedException {
        var checksum = new Checksum();
        try (var tar = new Run(volume, TAR, "--extract", "--preserve-permissions", "--ignore-zeros")) {
            var archive = tar.process.getOutputStream();
            for (var frame = channel.receiveFrame(); frame.length > 0; frame = channel.receiveFrame()) {
                checksum.add(frame, frame.length);
                try {
                    archive.write(frame);
                    archive.flush();
                } catch (IOException e) {
                    tar.await();
                    throw e;
                }
            }
            archive.close();
            tar.await();
        }
        try (var sync = new Run(volume, List.of("sync"), "--file-system", ".")) {
            sync.await();
        }
        checksum.verify(channel, volume.id());
    }

    /** A program that runs in a volume's directory. */
    private static final class Run implements AutoCloseable {
        private final String label;
        private final Process process;
        private final CompletableFuture<String> errors = new CompletableFuture<>();

        Run(Volume volume, List<String> program, String... arguments) throws IOException {
            var command = new ArrayList<>(program);
            command.addAll(List.of(arguments));
            label = volume.id() + ": " + program.getFirst();
            process = Programs.command(command)
                    .directory(volume.path())
                    .inheritEnvironment()
                    .environment(Map.of("TAR_OPTIONS", ""))
                    .input(Redirect.PIPE)
                    .inScope("copy", "system.slice")
                    .start();
            Thread.ofPlatform().daemon().name("quorate-migration-tar").start(Supervised.logged(this::readErrors));
        }

        private void readErrors() {
            try (var stream = process.getErrorStream()) {
                errors.complete(new String(stream.readNBytes(MAX_ERROR_BYTES), UTF_8).strip());
                stream.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                errors.complete(Failures.describe(e));
            }
        }

        void await() throws IOException, InterruptedException {
            if (process.waitFor() != 0) {
                throw new IOException(label + " failed: " + errors.join().replace('\n', ' '));
            }
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
