package org.quorate.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs Maven outside the checkout, with the user's settings. Its local repository links to the user's for everything except
 * {@code org.quorate}. Libraries are therefore not downloaded again, and the SDK neither comes from that repository nor stays in it.
 */
public final class VendorMaven implements AutoCloseable {
    private static final long TIMEOUT_MINUTES = 6;

    private final Path repository;
    private final Path log;

    /** Creates the local repository in a directory. */
    public VendorMaven(Path directory) throws IOException {
        repository = directory.resolve("local-repository");
        log = directory.resolve("maven.log");
        var users = Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        linkAllExcept("org", users, repository);
        linkAllExcept("quorate", users.resolve("org"), repository.resolve("org"));
    }

    private static void linkAllExcept(String name, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (var entries = Files.list(from)) {
            for (var entry : entries.filter(entry -> !entry.endsWith(name)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    Path localRepository() {
        return repository;
    }

    private static String fromFirstError(String output) {
        return output.substring(Math.max(0, output.indexOf("[ERROR]")));
    }

    /** Removes the links, each of which would cause a warning when JUnit deletes the directory. */
    @Override
    public void close() throws IOException {
        try (var files = Files.walk(repository, 2)) {
            for (var link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    /** Runs a build that must succeed, and returns its output. */
    public String run(Path project, String... arguments) throws IOException, InterruptedException {
        var launcher = Path.of("../mvnw").toAbsolutePath().toString(); // only finds Maven and JDK 25
        var command = new ArrayList<>(List.of(launcher, "-B", "-ntp", "-Dmaven.repo.local=" + repository));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().remove("MAVEN_PROJECTBASEDIR"); // of the build that runs this test
        var process = builder.start();
        try {
            boolean ended = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            var output = Files.readString(log);
            assertThat(ended && process.exitValue() == 0)
                    .withFailMessage("Maven failed or timed out in %s:%n%s", project, fromFirstError(output))
                    .isTrue();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
