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
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * The programs needed to run corosync as the peer.
 *
 * @param program the compiled load generator
 * @param files empty if files are not measured
 */
record CorosyncTools(Path program, Optional<FilePrograms> files, String version) {
    private static final int SECONDS = 60;
    private static final String TREE = "cpg_tree.c";

    /**
     * The compiled programs for file measurements.
     *
     * @param tree the minimal file system over corosync
     * @param load the load generator for both file systems
     */
    record FilePrograms(Path tree, Path load) {}

    /**
     * Checks the prerequisites and compiles the load generators.
     *
     * @param scripts the directory with {@code cluster.sh} and {@code cpg_bench.c}
     * @param directory the output directory
     * @throws StartException listing every missing prerequisite
     */
    static CorosyncTools prepare(Path scripts, Path directory, BenchOptions options, ChildProcesses children)
            throws StartException {
        boolean files = options.needsPeerFiles();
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
        if (!problems.isEmpty()) {
            throw new StartException(StartException.ENVIRONMENT, problems);
        }
        return new CorosyncTools(
                compile(scripts.resolve("cpg_bench.c"), directory, children, "cpg"),
                files
                        ? Optional.of(new FilePrograms(
                                compile(unpackTree(directory), directory, children, "cpg", "sqlite3"),
                                compile(scripts.resolve("fsbench.c"), directory, children)))
                        : Optional.empty(),
                version(children.run(List.of("corosync", "-v"), SECONDS).text()));
    }

    private static Path unpackTree(Path directory) throws StartException {
        Path source = directory.resolve(TREE);
        try (var in = CorosyncTools.class.getResourceAsStream(TREE)) {
            if (in == null) {
                throw new IllegalStateException(TREE + " is missing from the tools jar");
            }
            Files.copy(in, source);
            return source;
        } catch (IOException e) {
            throw StartException.environment(source + ": " + IoErrors.describe(e) + "; choose another --dir");
        }
    }

    /** Returns the executable, which is named after its source file. */
    private static Path compile(Path source, Path directory, ChildProcesses children, String... libraries)
            throws StartException {
        String name = source.getFileName().toString();
        Path program = directory.resolve(name.replace(".c", ""));
        List<String> argv =
                new ArrayList<>(List.of("cc", "-O2", "-pthread", "-o", program.toString(), source.toString()));
        Arrays.stream(libraries).map("-l"::concat).forEach(argv::add);
        var compiled = children.run(argv, SECONDS);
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
            return false; // Not Linux.
        }
    }

    private static void need(List<String> problems, String program, String debianPackage, ChildProcesses children)
            throws StartException {
        String found = "command -v " + program;
        if (children.run(List.of("sh", "-c", found), SECONDS).exitCode() != 0) {
            problems.add("the peer requires the program " + program + "; install it (Debian: " + debianPackage
                    + "), or run without a peer");
        }
    }
}
