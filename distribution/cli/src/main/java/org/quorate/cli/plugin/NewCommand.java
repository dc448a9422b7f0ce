package org.quorate.cli.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.Distribution;
import org.quorate.cli.options.JsonOption;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate plugin new}. */
@Command(
        header = "Create a Maven project for a plugin.",
        description = "The project contains a working example and its tests. Build it with 'mvn verify' on JDK 25.")
public final class NewCommand implements Callable<Integer> {
    private static final List<String> KINDS = List.of("fence", "transport", "command", "rest", "runtime", "product");

    @Mixin
    private JsonOption output = new JsonOption();

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            completionCandidates = Kinds.class,
            description = "The template:  ${COMPLETION-CANDIDATES}.")
    private String kind = "";

    @Parameters(index = "1", paramLabel = "DIR", description = "A new or empty directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The artifact id, and the name of the device type, transport, command scope, route or"
                    + " service type. Default: the name of DIR.")
    private @Nullable String name;

    @Option(names = "--group", paramLabel = "GROUP", description = "The Maven group id. Default: com.example.")
    private String group = "com.example";

    @Option(
            names = "--package",
            paramLabel = "PACKAGE",
            description = "The Java package and the bundle's symbolic name. Default: GROUP.NAME without hyphens.")
    private @Nullable String javaPackage;

    @Override
    public Integer call() throws StartException {
        if (!KINDS.contains(kind)) {
            throw StartException.usage("unknown kind of plugin '" + kind + "'; use one of " + String.join(", ", KINDS));
        }
        try {
            requireEmptyDirectory();
            var names =
                    ProjectNames.of(group, name == null ? String.valueOf(directory.getFileName()) : name, javaPackage);
            ProjectTemplate.read(Distribution.directory(), kind, names).writeTo(directory);
        } catch (IOException e) {
            throw StartException.environment("cannot create the project in " + directory + ": " + IoErrors.describe(e));
        }
        output.print(
                "Created a " + kind + (kind.equals("product") ? "" : " plugin") + " in " + directory + ".",
                Map.of("kind", kind, "directory", directory.toString()));
        output.printText("Run 'mvn verify' there with JDK 25. README.md describes how to deploy it.");
        return 0;
    }

    private void requireEmptyDirectory() throws IOException, StartException {
        if (Files.isDirectory(directory)) {
            try (var entries = Files.list(directory)) {
                if (entries.findAny().isPresent()) {
                    throw StartException.usage(directory + " is not empty; name a new or empty directory");
                }
            }
        } else if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            throw StartException.usage(directory + " is not a directory; name a new or empty directory");
        }
    }

    /** The values of KIND, for help and completion. */
    static final class Kinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return KINDS.iterator();
        }
    }
}
