package org.quorate.firewall.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.input.Excerpt;
import org.quorate.support.ProgramExit;
import org.quorate.support.Programs;

/** Runs {@code nft}. Not thread safe. */
final class Nft implements Kernel {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_MESSAGE_CHARS = 300;
    static final String BRIDGE_PROBE = """
            table bridge quorate-probe {
              chain probe { type filter hook prerouting priority 0; ct state new meta l4proto tcp drop; }
            }
            """;

    private final Path directory;
    private final List<String> prefix;
    private boolean bridges;

    /**
     * Creates an instance.
     *
     * @param directory receives the script
     * @param prefix a command that runs the program, for example in another namespace; normally empty
     */
    Nft(Path directory, List<String> prefix) {
        this.directory = directory.toAbsolutePath();
        this.prefix = prefix;
    }

    @Override
    public void load(String script) throws IOException, InterruptedException {
        output(run(script, "-f", input().toString()));
    }

    @Override
    public Set<String> tables() throws IOException, InterruptedException {
        return output(run("", "list", "tables"))
                .lines()
                .map(line -> line.replaceFirst("^table ", ""))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean filtersBridges() throws IOException, InterruptedException {
        bridges = bridges
                || run(BRIDGE_PROBE, "--check", "-f", input().toString()).status() == 0;
        return bridges;
    }

    private Path input() {
        return directory.resolve("input.nft");
    }

    private static String output(ProgramExit result) throws IOException {
        if (result.status() != 0) {
            var lines = result.output().lines().limit(2).map(String::strip).collect(Collectors.joining(" "));
            throw new IOException("nft failed: " + Excerpt.of(lines, MAX_MESSAGE_CHARS));
        }
        return result.output();
    }

    /** Passes the script as a file, because nft would commit a part of it if a pipe closed early. */
    private ProgramExit run(String script, String... arguments) throws IOException, InterruptedException {
        var program = Stream.of("/usr/sbin/nft", "/sbin/nft", "/usr/bin/nft", "/usr/local/sbin/nft")
                .filter(path -> Files.isExecutable(Path.of(path)))
                .findFirst()
                .orElseThrow(() -> new IOException("nft is not installed (Debian package nftables)"));
        Files.createDirectories(directory);
        // An nft that outlived the last node process keeps its own file.
        Files.deleteIfExists(input());
        Files.writeString(input(), script);
        var command = Stream.of(prefix, List.of(program), List.of(arguments))
                .flatMap(List::stream)
                .toList();
        return Programs.command(command).named("nft").mergeErrors().run(TIMEOUT);
    }
}
