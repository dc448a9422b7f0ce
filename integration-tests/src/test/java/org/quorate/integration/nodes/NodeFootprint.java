package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Lists the threads and loaded classes of the features in a running node. */
record NodeFootprint(Path home) {
    /** Includes virtual threads. */
    List<String> featureThreads() throws IOException, InterruptedException {
        var dump = home.resolve("log/threads");
        jcmd("Thread.dump_to_file -overwrite " + dump);
        var text = Files.readString(dump, ISO_8859_1);
        assertThat(text).contains("\"quorate-health\"");
        return matches(
                "(?<=\")(ocf|quorate-(ha|fence|unfence|guests|vm|migration|replica|firewall|qnetd|sbd))[a-z-]*(?=\")",
                text);
    }

    /** Omits storage and DRBD, whose start depends on the machine. */
    List<String> featureClasses() throws IOException, InterruptedException {
        return matches(
                "(?<=org\\.quorate\\.)((ha|fence|guest|firewall)\\.[a-z.]+|storage\\.replication\\.)[A-Z]\\w*(?=/)",
                jcmd("VM.class_hierarchy"));
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    String jcmd(String command) throws IOException, InterruptedException {
        var result = new Program(Path.of(System.getProperty("java.home"), "bin/jcmd"))
                .run(Files.readString(home.resolve("run/quorate.pid")).strip(), command);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }
}
