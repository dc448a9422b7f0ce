import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Reduces the bundles of a built source directory to their API: the classes of the packages that are exported without
 * {@code x-internal}, without method bodies and private members. The same input gives the same bytes.
 */
final class ApiJars {
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final String COMMA_OUTSIDE_QUOTES = ",(?=([^\"]*\"[^\"]*\")*[^\"]*$)";

    public static void main(String[] arguments) throws IOException {
        var source = Path.of(arguments[0]);
        var target = Files.createDirectories(Path.of(arguments[1]));
        var index = new TreeMap<String, List<String>>();
        for (var file : jars(source)) {
            try (var jar = new JarFile(file.toFile())) {
                var name = jar.getManifest().getMainAttributes().getValue("Bundle-SymbolicName");
                if (name != null) {
                    index.put(name, reduce(jar, name, target.resolve(name + ".jar")));
                }
            }
        }
        if (index.isEmpty()) {
            System.err.println(source + " contains no bundles; build it first");
            System.exit(1);
        }
        var lines = new ArrayList<String>();
        index.forEach((name, exports) -> lines.add((name + " " + String.join(" ", exports)).strip()));
        Files.write(target.resolve("bundles.txt"), lines);
        System.out.println(index.size() + " bundles written to " + target.normalize());
    }

    /** Lists the jars of all modules except the launcher and the test plugins. */
    private static List<Path> jars(Path source) throws IOException {
        try (var files = Files.walk(source)) {
            return files.filter(file -> {
                        var path = source.relativize(file).toString();
                        return path.matches(".*/target/org\\.quorate\\.[^/]*\\.jar")
                                && !path.matches("(distribution|integration-tests)/.*|.*-tests\\.jar");
                    })
                    .toList();
        }
    }

    /** Writes the API jar and returns its export clauses. */
    private static List<String> reduce(JarFile jar, String name, Path target) throws IOException {
        var headers = jar.getManifest().getMainAttributes();
        var exports = publicExports(headers.getValue("Export-Package"));
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Bundle-ManifestVersion", "2");
        manifest.getMainAttributes().putValue("Bundle-SymbolicName", name);
        manifest.getMainAttributes().putValue("Bundle-Version", headers.getValue("Bundle-Version"));
        if (!exports.isEmpty()) {
            manifest.getMainAttributes().putValue("Export-Package", String.join(",", exports.values()));
        }
        try (var out = new ZipOutputStream(Files.newOutputStream(target))) {
            startEntry(out, JarFile.MANIFEST_NAME);
            manifest.write(out);
            for (var path : jar.stream().map(ZipEntry::getName).sorted().toList()) {
                var directory = path.substring(0, Math.max(0, path.lastIndexOf('/')));
                if (path.endsWith(".class") && exports.containsKey(directory.replace('/', '.'))) {
                    writeSignatures(out, path, jar.getInputStream(jar.getEntry(path)).readAllBytes());
                }
            }
        }
        return List.copyOf(exports.values());
    }

    private static Map<String, String> publicExports(String header) {
        var exports = new TreeMap<String, String>();
        for (var clause : header == null ? new String[0] : header.split(COMMA_OUTSIDE_QUOTES)) {
            if (!clause.contains("x-internal")) {
                exports.put(clause.split(";")[0], clause.replaceAll(";uses:=\"[^\"]*\"", ""));
            }
        }
        return exports;
    }

    private static void writeSignatures(ZipOutputStream out, String path, byte[] bytes) throws IOException {
        var files = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
        var type = files.parse(bytes);
        if (type.findAttribute(Attributes.enclosingMethod()).isPresent()) {
            return; // a local or anonymous class
        }
        var withoutPrivate = ClassTransform.dropping(element -> switch (element) {
            case MethodModel method -> method.flags().has(AccessFlag.PRIVATE);
            case FieldModel field -> field.flags().has(AccessFlag.PRIVATE);
            default -> false;
        });
        var withoutCode = ClassTransform.transformingMethods((method, element) -> {
            if (!(element instanceof CodeModel)) {
                method.with(element);
            }
        });
        startEntry(out, path);
        out.write(files.transformClass(type, withoutPrivate.andThen(withoutCode)));
    }

    private static void startEntry(ZipOutputStream out, String path) throws IOException {
        var entry = new ZipEntry(path);
        entry.setTimeLocal(ENTRY_TIME);
        out.putNextEntry(entry);
    }
}
