import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;

/**
 * Writes the SDK's Maven repository, and the POM of its templates. {@code distribution/sdk/README.md} describes both.
 *
 * <p>Arguments: the checkout, the project version, the SDK directory, a cache directory, whether to include Javadoc,
 * and the class path for Javadoc.
 */
public final class SdkRepository {
    /** The artifacts that plugin authors compile against. They have Javadoc. */
    private static final List<String> DOCUMENTED = List.of(
            "org.quorate.api",
            "org.quorate.spi",
            "org.quorate.pve.formats",
            "org.quorate.plugin.kit",
            "org.quorate.transport.kit");

    private static final String SIMULATOR = "org.quorate.simulator";
    private static final String SNAPSHOT = "-SNAPSHOT";

    private final Path checkout;
    private final String version;
    private final Path sdk;
    private final MavenDirectory repository;
    private final Path cache;

    private SdkRepository(Path checkout, String version, Path sdk, Path cache) throws IOException {
        this.checkout = checkout;
        this.version = version;
        this.sdk = sdk;
        this.repository = new MavenDirectory(sdk.resolve("repository"), version, LocalDateTime.now(ZoneOffset.UTC));
        this.cache = Files.createDirectories(cache);
    }

    public static void main(String[] arguments) throws Exception {
        new SdkRepository(Path.of(arguments[0]), arguments[1], Path.of(arguments[2]), Path.of(arguments[3]))
                .write(Boolean.parseBoolean(arguments[4]), arguments[5]);
    }

    private void write(boolean withJavadoc, String classPath) throws Exception {
        var root = Module.read(checkout);
        var bundles = Module.read(checkout.resolve("bundles"));
        var modules = new HashMap<String, Module>();
        for (var path : bundles.texts("/project/modules/module")) {
            var module = Module.read(bundles.directory().resolve(path));
            modules.put(module.artifactId(), module);
        }
        var published = new TreeMap<String, Module>();
        DOCUMENTED.forEach(id -> addWithDependencies(id, modules, published));
        addWithDependencies(SIMULATOR, modules, published);

        for (var parent : List.of(root, bundles)) {
            repository.publish(parent.artifactId(), Map.of(".pom", parent.directory().resolve("pom.xml")));
        }
        Files.writeString(sdk.resolve("templates/project.xml"), withVersions(root, "project.xml"));
        repository.publish("quorate-bom", Map.of(".pom", bom(root, List.copyOf(published.keySet()))));
        for (var module : published.values()) {
            var id = module.artifactId();
            var files = new LinkedHashMap<String, Path>();
            files.put(".pom", module.directory().resolve("pom.xml"));
            files.put(".jar", module.directory().resolve("target/" + id + "-" + version + ".jar"));
            files.put("-sources.jar", jar(module.sources(), cache.resolve(id + "-sources.jar")));
            if (withJavadoc && DOCUMENTED.contains(id)) {
                files.put("-javadoc.jar", javadoc(module, classPath));
            }
            repository.publish(id, files);
        }
    }

    private static void addWithDependencies(String id, Map<String, Module> modules, Map<String, Module> published) {
        var module = modules.get(id);
        if (module == null) {
            throw new IllegalStateException("the SDK needs " + id + ", which is not a module of bundles/pom.xml");
        }
        if (published.put(id, module) == null) {
            module.texts("/project/dependencies/dependency[groupId='org.quorate'][not(scope='test' or scope='provided')]/artifactId")
                    .forEach(dependency -> addWithDependencies(dependency, modules, published));
        }
    }

    private Path bom(Module root, List<String> published) throws IOException {
        var artifacts = published.stream()
                .map(id -> "      <dependency><groupId>org.quorate</groupId><artifactId>" + id + "</artifactId><version>"
                        + version + "</version></dependency>")
                .collect(Collectors.joining("\n"));
        return Files.writeString(cache.resolve("bom.xml"), withVersions(root, "bom.xml").replace("__artifacts__", artifacts));
    }

    /** Reads a file of distribution/sdk, and replaces each {@code @ID@} with the root POM's version of the artifact ID. */
    private String withVersions(Module root, String file) throws IOException {
        return Pattern.compile("@([\\w.-]+)@")
                .matcher(Files.readString(checkout.resolve("distribution/sdk").resolve(file)))
                .replaceAll(match -> Matcher.quoteReplacement(root.versionOf(match.group(1))));
    }

    /** Generates the Javadoc of a module, unless the cache has it for the same sources. */
    private Path javadoc(Module module, String classPath) throws Exception {
        var sources = files(module.sources()).stream().filter(file -> file.toString().endsWith(".java")).toList();
        var digest = MessageDigest.getInstance("SHA-256");
        digest.update((version + Runtime.version()).getBytes(StandardCharsets.UTF_8));
        for (var source : sources) {
            digest.update(Files.readAllBytes(source));
        }
        var key = HexFormat.of().formatHex(digest.digest());
        var keyFile = cache.resolve(module.artifactId() + "-javadoc.sha256");
        var jar = cache.resolve(module.artifactId() + "-javadoc.jar");
        if (Files.exists(jar) && Files.exists(keyFile) && Files.readString(keyFile).equals(key)) {
            return jar;
        }
        var pages = cache.resolve(module.artifactId() + "-javadoc");
        if (Files.exists(pages)) {
            try (var stale = Files.walk(pages)) {
                stale.toList().reversed().stream().map(Path::toFile).forEach(File::delete);
            }
        }
        var title = module.artifactId() + " " + version;
        var arguments = new ArrayList<>(List.of("-d", pages.toString(), "-classpath", classPath, "-encoding", "UTF-8"));
        arguments.addAll(List.of("-doctitle", title, "-windowtitle", title));
        arguments.addAll(List.of("-quiet", "-notimestamp", "--no-fonts", "-Xdoclint:none"));
        sources.forEach(source -> arguments.add(source.toString()));
        run("javadoc", arguments);
        Files.deleteIfExists(keyFile);
        jar(pages, jar);
        Files.writeString(keyFile, key);
        return jar;
    }

    private static Path jar(Path directory, Path jar) {
        run("jar", List.of("--create", "--file", jar.toString(), "--date", "2000-01-01T00:00:00Z", "-C", directory.toString(), "."));
        return jar;
    }

    private static void run(String tool, List<String> arguments) {
        var program = ToolProvider.findFirst(tool).orElseThrow();
        if (program.run(System.out, System.err, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException(tool + " failed; see the messages above");
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** A Maven module of the checkout. */
    private record Module(Path directory, Document pom) {
        static Module read(Path directory) throws Exception {
            var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
            return new Module(directory, parser.parse(directory.resolve("pom.xml").toFile()));
        }

        String artifactId() {
            return texts("/project/artifactId").getFirst();
        }

        Path sources() {
            return directory.resolve("src/main/java");
        }

        String versionOf(String artifactId) {
            var versions = texts("//*[artifactId='" + artifactId + "']/version");
            if (versions.isEmpty()) {
                throw new IllegalStateException("the SDK names " + artifactId + ", which has no version in the root POM");
            }
            var text = versions.getFirst();
            return text.startsWith("${")
                    ? texts("/project/properties/" + text.substring(2, text.length() - 1)).getFirst()
                    : text;
        }

        List<String> texts(String path) {
            try {
                var nodes = XPathFactory.newDefaultInstance().newXPath().evaluateExpression(path, pom, XPathNodes.class);
                var texts = new ArrayList<String>();
                nodes.forEach(node -> texts.add(node.getTextContent().strip()));
                return texts;
            } catch (XPathExpressionException e) {
                throw new IllegalArgumentException(path, e);
            }
        }
    }

    /**
     * A repository in Maven's layout. Snapshots get the time of the build in their file names, as with {@code mvn deploy}:
     * Maven never replaces its cached copy of a file that is named {@code -SNAPSHOT}.
     */
    private record MavenDirectory(Path root, String version, LocalDateTime time) {
        /** Copies the files of one artifact. The keys are the ends of the file names, such as {@code -sources.jar}. */
        void publish(String artifactId, Map<String, Path> files) throws Exception {
            var directory = Files.createDirectories(root.resolve("org/quorate/" + artifactId + "/" + version));
            var timestamp = time.format(DateTimeFormatter.ofPattern("yyyyMMdd.HHmmss"));
            var fileVersion = version.replace(SNAPSHOT, "-" + timestamp + "-1");
            for (var file : files.entrySet()) {
                write(directory.resolve(artifactId + "-" + fileVersion + file.getKey()), Files.readAllBytes(file.getValue()));
            }
            if (version.endsWith(SNAPSHOT)) {
                var metadata = """
                        <?xml version="1.0" encoding="UTF-8"?>
                        <metadata>
                          <groupId>org.quorate</groupId>
                          <artifactId>%s</artifactId>
                          <version>%s</version>
                          <versioning>
                            <snapshot>
                              <timestamp>%s</timestamp>
                              <buildNumber>1</buildNumber>
                            </snapshot>
                            <lastUpdated>%s</lastUpdated>
                          </versioning>
                        </metadata>
                        """.formatted(artifactId, version, timestamp, timestamp.replace(".", ""));
                write(directory.resolve("maven-metadata.xml"), metadata.getBytes(StandardCharsets.UTF_8));
            }
        }

        private static void write(Path file, byte[] content) throws Exception {
            Files.write(file, content);
            var checksum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content));
            Files.writeString(file.resolveSibling(file.getFileName() + ".sha1"), checksum);
        }
    }
}
