package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/**
 * What it takes to run corosync beside us.
 *
 * @param program the load program, compiled
 * @param files empty if they are not measured
 */
record CorosyncTools(Path program, Optional<FilePrograms> files, String version) {
    private static final int SECONDS = 60;
    private static final String TREE = "cpg_tree.c";

    /**
     * Compiled.
     *
     * @param tree the file system over corosync
     * @param load what writes on it, and on ours
     */
    record FilePrograms(Path tree, Path load) {}

    /**
     * Looks for all that is needed and compiles the load program.
     *
     * @param scripts the folder with {@code cluster.sh} and {@code cpg_bench.c}
     * @param folder where the programs go
     * @param files whether files are measured
     * @throws StartException with all that is missing
     */
    static CorosyncTools prepare(Path scripts, Path folder, boolean files, Children children) throws StartException {
        List<String> problems = new ArrayList<>();
        List<String> sources = files ? List.of("cpg_bench.c", "fsbench.c") : List.of("cpg_bench.c");
        for (String file :
                Stream.concat(Stream.of("cluster.sh"), sources.stream()).toList()) {
            if (!Files.isReadable(scripts.resolve(file))) {
                problems.add("peer script not found: " + scripts.resolve(file));
            }
        }
        if (!isRoot()) {
            problems.add("the peer runs in network namespaces, which require root; use sudo");
        }
        need(problems, "corosync", "corosync", children);
        need(problems, "cc", "gcc", children);
        need(problems, "ip", "iproute2", children);
        need(problems, "nsenter", "util-linux", children);
        if (files) {
            need(problems, "bindfs", "bindfs", children);
        }
        if (!problems.isEmpty()) {
            throw new StartException(StartException.ENVIRONMENT, problems);
        }
        return new CorosyncTools(
                compile(scripts.resolve("cpg_bench.c"), folder, children, "cpg"),
                files
                        ? Optional.of(new FilePrograms(
                                compile(unpackTree(folder), folder, children, "cpg", "sqlite3"),
                                compile(scripts.resolve("fsbench.c"), folder, children)))
                        : Optional.empty(),
                version(children.run(List.of("corosync", "-v"), SECONDS).text()));
    }

    private static Path unpackTree(Path folder) throws StartException {
        Path source = folder.resolve(TREE);
        try (var in = CorosyncTools.class.getResourceAsStream(TREE)) {
            if (in == null) {
                throw new IllegalStateException(TREE + " is missing from the tools jar");
            }
            Files.copy(in, source);
            return source;
        } catch (IOException e) {
            throw StartException.environment(source + ": " + Reason.of(e) + "; choose another --dir");
        }
    }

    /** Answers the program, which has the name of its source. */
    private static Path compile(Path source, Path folder, Children children, String... libraries)
            throws StartException {
        String name = source.getFileName().toString();
        Path program = folder.resolve(name.replace(".c", ""));
        List<String> words =
                new ArrayList<>(List.of("cc", "-O2", "-pthread", "-o", program.toString(), source.toString()));
        Arrays.stream(libraries).map("-l"::concat).forEach(words::add);
        var compiled = children.run(words, SECONDS);
        if (compiled.exitCode() != 0) {
            String packages = Stream.concat(
                            Stream.of("libc6-dev"), Arrays.stream(libraries).map(library -> "lib" + library + "-dev"))
                    .collect(Collectors.joining(", "));
            throw StartException.environment("cannot compile " + name + " ("
                    + compiled.text().lines().findFirst().orElse("cc failed")
                    + "); check that these packages are installed: " + packages);
        }
        return program;
    }

    static String version(String text) {
        Matcher matcher = Pattern.compile("version '([^']*)'").matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }

    private static boolean isRoot() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid") instanceof Integer uid && uid == 0;
        } catch (IOException | UnsupportedOperationException _) {
            return false; // no Linux
        }
    }

    private static void need(List<String> problems, String program, String debianPackage, Children children)
            throws StartException {
        String found = "command -v " + program;
        if (children.run(List.of("sh", "-c", found), SECONDS).exitCode() != 0) {
            problems.add("the peer requires the program " + program + "; install it (Debian: " + debianPackage
                    + "), or run without a peer");
        }
    }
}
