package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.sdk.VendorMaven;

/** Builds the product template outside the checkout, and takes it through a major upgrade and a rollback with one node down. */
@Tag("system")
class ProductUpgradeTest {
    private static final Program QUORATE = Program.ofDistribution();

    @TempDir
    Path directory;

    @Test
    void upgradesAndRollsBackWithOneNodeDown() throws Exception {
        var repository = publishTwoVersions().toString();
        try (var cluster = TestCluster.startWithRest(directory.resolve("cluster"))) {
            assertThat(succeed(cluster, 1, "plugin", "install", "acme@1", "--repository", repository))
                    .contains("acme 1.0.0 is active on 3 nodes");
            assertThat(succeed(cluster, 2, "feature", "list")).containsPattern("acme +enabled .*product 1.0.0");
            assertThat(succeed(cluster, 2, "pvesh", "get", "/acme")).contains("not configured");
            succeed(cluster, 2, "plugin", "settings", "set", "com.example.acme", "url=invalid");
            assertThat(run(cluster, 2, "plugin", "settings", "set", "acme", "url=x")
                            .toString())
                    .contains("PID acme does not exist");
            refusesBadArchives(cluster, Path.of(repository));

            cluster.end(3);
            cluster.awaitMembers(1, 2);
            assertThat(succeed(cluster, 1, "plugin", "install", "acme", "--repository", repository, "--dry-run"))
                    .contains("n2: would change from 1.0.0 to 2.0.0");
            succeed(cluster, 1, "plugin", "install", "acme", "--repository", repository, "--nodes", "n2");
            awaitList(cluster, "n1 +1.0.0 +active.*n2 +2.0.0 +active +cluster +canary.*n3 +1.0.0 +offline");
            assertThat(succeed(cluster, 1, "acme", "state", "n2")).contains("url or token is not valid");
            assertThat(succeed(cluster, 1, "plugin", "install", "acme", "--repository", repository))
                    .contains("2.0.0 is active on 2 nodes; not updated yet: n3");
            assertThat(succeed(cluster, 1, "plugin", "settings", "show", "com.example.acme"))
                    .contains("timeout.seconds = 20  (product)");

            cluster.restart(3); // without the REST API
            awaitList(cluster, "n3 +2.0.0 +active +cluster +without com.example.acme.rest");
            succeed(cluster, 1, "feature", "disable", "timeseries");
            awaitList(cluster, "n1 +2.0.0 +active +cluster +without com.example.acme.rest");
            succeed(cluster, 1, "feature", "enable", "timeseries");
            Await.match(
                    "url or token is not valid",
                    () -> run(cluster, 1, "pvesh", "get", "/acme").output());

            cluster.end(2);
            cluster.awaitMembers(1, 2);
            assertThat(succeed(cluster, 3, "plugin", "rollback", "acme")).contains("1.0.0 is active on 2 nodes");
            cluster.restart(2);
            awaitList(cluster, "(n[123] +1.0.0 +active.*){3}");
            awaitList(cluster, "runs the singletons");
            assertThat(succeed(cluster, 3, "acme", "state", "n2")).contains("url or token is not valid");
            assertThat(succeed(cluster, 2, "plugin", "settings", "show", "com.example.acme"))
                    .contains("timeout.seconds = 10  (product)");
            assertThat(succeed(cluster, 2, "bundle", "list")).doesNotContainPattern("2.0.0 +com.example");
        }
    }

    /** Version 2 renames the method that connects its bundles, changes a default, and needs a further feature for its route. */
    private Path publishTwoVersions() throws Exception {
        var project = directory.resolve("acme");
        var repository = Files.createDirectory(directory.resolve("repository"));
        assertThat(QUORATE.run("plugin", "new", "product", project.toString()).exitCode())
                .isZero();
        try (var maven = new VendorMaven(directory);
                var files = Files.walk(project)) {
            var sources = files.filter(Files::isRegularFile).toList();
            assertThat(maven.run(project, "verify", "-DargLine=-XX:TieredStopAtLevel=1"))
                    .contains("Tests run: 1, Failures: 0, Errors: 0");
            for (var file : sources) {
                Files.writeString(
                        file,
                        Files.readString(file)
                                .replace("<revision>1.", "<revision>2.")
                                .replace("state()", "condition()")
                                .replace("Integer\": 10", "Integer\": 20")
                                .replace("\"rest\" }", "\"rest,timeseries\" }"));
            }
            maven.run(project, "package");
        }
        for (var file : List.of("acme-1.0.0.zip", "acme-2.0.0.zip")) {
            Files.copy(project.resolve("archive/target").resolve(file), repository.resolve(file));
        }
        assertThat(QUORATE.run("plugin", "index", repository.toString()).output())
                .contains("acme 1.0.0, acme 2.0.0");
        return repository;
    }

    private static void refusesBadArchives(TestCluster cluster, Path repository) throws Exception {
        var before = succeed(cluster, 2, "bundle", "list");
        var file = repository.resolve("acme-2.0.0.zip");
        var intact = Files.readAllBytes(file);
        try (var zip = FileSystems.newFileSystem(file)) {
            var descriptor = zip.getPath("feature.json");
            Files.writeString(descriptor, Files.readString(descriptor).replaceFirst(".*acme-core.*", ""));
            Files.delete(zip.getPath("bundles/acme-core-2.0.0.jar"));
        }
        assertThat(run(cluster, 1, "plugin", "install", file.toString()).toString())
                .contains("requires package com.example.acme.api from version 2");
        assertThat(run(cluster, 1, "plugin", "install", "acme", "--repository", repository.toString())
                        .toString())
                .contains("obtain the file again");
        Files.write(file, Arrays.copyOf(intact, intact.length / 2));
        assertThat(run(cluster, 1, "plugin", "install", file.toString()).toString())
                .contains("truncated");
        Files.write(file, intact);
        assertThat(run(cluster, 1, "plugin", "install", file.toString(), "--nodes", "n9")
                        .toString())
                .contains("no node 'n9'");
        assertThat(succeed(cluster, 2, "bundle", "list")).isEqualTo(before);
    }

    private static void awaitList(TestCluster cluster, String pattern) {
        Await.match("(?s)" + pattern, () -> succeed(cluster, 1, "plugin", "list"));
    }

    private static Program.Result run(TestCluster cluster, int node, String... arguments)
            throws IOException, InterruptedException {
        return QUORATE.run(Stream.concat(
                        Stream.of(arguments),
                        Stream.of("--home", cluster.home(node).toString()))
                .toArray(String[]::new));
    }

    private static String succeed(TestCluster cluster, int node, String... arguments)
            throws IOException, InterruptedException {
        var result = run(cluster, node, arguments);
        assertThat(result.exitCode()).as("%s: %s", List.of(arguments), result).isZero();
        return result.output();
    }
}
