package org.quorate.cli.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** The files of a new project, filled in from {@code sdk/templates}. {@code distribution/sdk/README.md} describes the format. */
final class ProjectTemplate {
    private static final Pattern PLACEHOLDER = Pattern.compile("__([A-Za-z]+)__");

    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> files = new TreeMap<>();

    private ProjectTemplate() {}

    /** Reads the template of one kind of plugin. */
    static ProjectTemplate read(Path distribution, String kind, ProjectNames names) throws StartException {
        var home = distribution.toAbsolutePath().normalize();
        var templates = home.resolve("sdk/templates");
        var own = templates.resolve(kind);
        var template = new ProjectTemplate();
        template.values.putAll(Map.of(
                "group",
                names.group(),
                "name",
                names.name(),
                "word",
                names.word(),
                "path",
                names.javaPackage().replace('.', '/'),
                "Name",
                names.classPrefix(),
                "package",
                names.javaPackage(),
                "distribution",
                home.toString().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")));
        try {
            template.values.put(
                    "dependencies",
                    Files.readString(own.resolve("dependencies.xml")).stripTrailing());
            boolean modular = Files.isDirectory(own.resolve("modules"));
            template.values.put(
                    "head",
                    Files.readString((modular ? own : templates).resolve("head.xml"))
                            .stripTrailing());
            template.add("pom.xml", templates.resolve("project.xml"));
            template.add(".gitignore", templates.resolve("gitignore"));
            template.add(".mvn/maven.config", templates.resolve("maven.config"));
            template.values.put(
                    "build",
                    template.fill(
                            Files.readString(templates.resolve("build.md")).strip()));
            template.add("README.md", own.resolve("README.md"));
            if (modular) {
                template.addAll("", own.resolve("modules"));
            } else {
                template.addAll("src/main/java/__path__/", own.resolve("main"));
                template.addAll("src/test/java/__path__/", own.resolve("test"));
            }
        } catch (IOException e) {
            throw StartException.environment("cannot read the " + kind + " template in " + templates + ": "
                    + IoErrors.describe(e) + "; install the complete distribution");
        }
        return template;
    }

    /** Writes the project. After a failure, removes the files and directories that it created. */
    void writeTo(Path directory) throws IOException {
        var created = new ArrayDeque<Path>();
        try {
            for (var file : files.entrySet()) {
                var path = directory.resolve(file.getKey());
                createParents(path, created);
                created.push(Files.createFile(path));
                Files.writeString(path, file.getValue(), StandardOpenOption.WRITE);
            }
        } catch (IOException e) {
            for (var path : created) {
                Files.deleteIfExists(path);
            }
            throw e;
        }
    }

    private static void createParents(Path path, Deque<Path> created) throws IOException {
        var parent = path.getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            createParents(parent, created);
            created.push(Files.createDirectory(parent));
        }
    }

    private void addAll(String target, Path directory) throws IOException {
        try (var sources = Files.walk(directory)) {
            for (var source : sources.filter(Files::isRegularFile).toList()) {
                add(fill(target + directory.relativize(source)), source);
            }
        }
    }

    private void add(String target, Path source) throws IOException {
        files.put(target, fill(Files.readString(source)));
    }

    /** Replaces the placeholders in one pass, so that a value is never taken for a placeholder. */
    private String fill(String text) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(values.getOrDefault(match.group(1), match.group())));
    }
}
