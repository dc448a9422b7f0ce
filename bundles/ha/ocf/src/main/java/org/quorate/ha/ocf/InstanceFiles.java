package org.quorate.ha.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import org.quorate.support.DurableFiles;

/**
 * The local files of a promotable instance: the options with which it was started, its node attributes, and substitutes for the Pacemaker
 * tools that agents call.
 */
record InstanceFiles(Path directory) {
    private static final List<String> TOOLS = List.of("crm_attribute", "crm_master", "crm_node");

    Path tools() {
        return directory.resolve("bin");
    }

    Path attributes() {
        return directory.resolve("attributes");
    }

    private Path options() {
        return directory.resolve("options");
    }

    void installTools() throws IOException {
        byte[] script;
        try (var in = Objects.requireNonNull(InstanceFiles.class.getResourceAsStream("crm-tool.sh"))) {
            script = in.readAllBytes();
        }
        Files.createDirectories(attributes());
        for (var tool : TOOLS) {
            var file = tools().resolve(tool);
            if (!Files.isExecutable(file) || !Arrays.equals(Files.readAllBytes(file), script)) {
                DurableFiles.write(file, "rwxr-xr-x", script);
            }
        }
    }

    /** Returns the options of the instance that may be running; empty if none was started. */
    Optional<Map<String, String>> started() throws IOException {
        var stored = new Properties();
        try (var in = Files.newInputStream(options())) {
            stored.load(in);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        return Optional.of(
                stored.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, stored::getProperty)));
    }

    /** Records the options, readable only by the node's user. */
    void starting(Map<String, String> options) throws IOException {
        var stored = new Properties();
        stored.putAll(options);
        DurableFiles.write(options(), DurableFiles.PRIVATE, out -> stored.store(out, null));
    }

    void stopped() throws IOException {
        Files.deleteIfExists(options()); // without fsync: a stop must not wait for a stalled disk
    }

    boolean isStarted() {
        return Files.exists(options());
    }

    /** Returns why the agent forbids a promotion; empty if its score allows one, or it has never used a score. */
    Optional<String> veto() throws IOException {
        try {
            var score =
                    Files.readString(attributes().resolve("promotion-score")).strip();
            return score.isEmpty() || score.startsWith("-")
                    ? Optional.of("the agent does not allow a promotion on this node: its score is "
                            + (score.isEmpty() ? "unset" : score))
                    : Optional.empty();
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
