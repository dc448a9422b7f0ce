package org.quorate.firewall.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A network namespace, which exists while its holder process does. */
final class Namespace implements AutoCloseable {
    private final Process holder;

    Namespace() throws IOException {
        holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up && echo && exec cat").start();
        assertThat(holder.getInputStream().read()).as("the namespace exists").isEqualTo('\n');
    }

    long pid() {
        return holder.pid();
    }

    List<String> prefix() {
        return List.of("nsenter", "--net", "--target", Long.toString(pid()));
    }

    Process start(String... command) throws IOException {
        return new ProcessBuilder(
                        Stream.concat(prefix().stream(), Stream.of(command)).toList())
                .redirectErrorStream(true)
                .start();
    }

    String run(String... command) throws IOException, InterruptedException {
        var process = start(command);
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @Override
    public void close() {
        holder.destroyForcibly();
    }
}
