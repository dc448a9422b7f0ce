package org.quorate.integration.nodes;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Superclass;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;

/** Generates a faulty version of any bundle, by rewriting the classes or descriptions of its components. */
enum BundleFault {
    /** The superclass of the last component is missing. */
    UNLOADABLE_CLASS,
    /** Each constructor of a component throws. */
    THROWING_CONSTRUCTOR,
    /** Each public method of a component throws. */
    THROWING_CALL,
    /** Each public method of a component blocks and ignores interrupts, until the file {@link #release} exists. */
    HANG,
    /** The parameter {@code address} is renamed. In a bundle without it, the components require new settings. */
    CHANGED_PARAMETER;

    static final String MESSAGE = "broken on purpose";

    private static final Pattern IMPLEMENTATION = Pattern.compile("<implementation class=\"([^\"]+)\"");
    private static final ClassDesc FAILURE = ClassDesc.of("java.lang.IllegalStateException");
    private static final ClassFile CLASS_FILES =
            ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.defaultResolver()
                    .orElse(_ -> ClassHierarchyResolver.ClassHierarchyInfo.ofClass(ClassDesc.of("java.lang.Object")))));

    /** Returns the file whose creation ends the hangs of a generated JAR. */
    static Path release(Path jar) {
        return jar.resolveSibling(jar.getFileName() + ".release");
    }

    /** Returns the entries of a bundle's component classes. */
    static List<String> components(Path jar) throws IOException {
        return components(entries(jar));
    }

    private static List<String> components(Map<String, byte[]> entries) {
        return descriptions(entries).stream()
                .flatMap(name -> IMPLEMENTATION
                        .matcher(new String(entries.get(name), UTF_8))
                        .results())
                .map(match -> match.group(1).replace('.', '/') + ".class")
                .filter(entries::containsKey)
                .distinct()
                .toList();
    }

    private static List<String> descriptions(Map<String, byte[]> entries) {
        return entries.keySet().stream()
                .filter(name -> name.matches("OSGI-INF/[^/]+\\.xml"))
                .sorted()
                .toList();
    }

    private static Map<String, byte[]> entries(Path file) throws IOException {
        var entries = new LinkedHashMap<String, byte[]>();
        try (var jar = new JarFile(file.toFile())) {
            for (var entry : Collections.list(jar.entries())) {
                if (!entry.isDirectory() && !entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    entries.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
                }
            }
        }
        return entries;
    }

    /** Writes the faulty bundle with another version. */
    Path write(Path original, String version, Path target) throws IOException {
        var entries = entries(original);
        inject(entries, release(target));
        try (var jar = new JarFile(original.toFile())) {
            var manifest = jar.getManifest();
            manifest.getMainAttributes().putValue("Bundle-Version", version);
            try (var out = new JarOutputStream(Files.newOutputStream(target), manifest)) {
                for (var entry : entries.entrySet()) {
                    out.putNextEntry(new JarEntry(entry.getKey()));
                    out.write(entry.getValue());
                }
            }
        }
        return target;
    }

    private void inject(Map<String, byte[]> entries, Path release) {
        var components = components(entries);
        var renamed = new ArrayList<String>();
        for (var name : this == UNLOADABLE_CLASS ? List.of(components.getLast()) : components) {
            var model = CLASS_FILES.parse(entries.get(name));
            var transform = switch (this) {
                case UNLOADABLE_CLASS ->
                    ClassTransform.dropping(element -> element instanceof Superclass)
                            .andThen(ClassTransform.endHandler(
                                    type -> type.withSuperclass(ClassDesc.of("missing.Base"))));
                case THROWING_CONSTRUCTOR ->
                    replacing(method -> method.methodName().equalsString(INIT_NAME), BundleFault::fail);
                case THROWING_CALL -> replacing(BundleFault::isCall, BundleFault::fail);
                case HANG -> replacing(BundleFault::isCall, code -> hang(code, release));
                case CHANGED_PARAMETER ->
                    ClassTransform.transformingMethodBodies((code, element) -> {
                        if (element instanceof ConstantInstruction constant
                                && constant.constantValue().equals("address")) {
                            renamed.add(name);
                            code.ldc("host");
                        } else {
                            code.with(element);
                        }
                    });
            };
            var changed = CLASS_FILES.transformClass(model, transform);
            if (this != CHANGED_PARAMETER || renamed.contains(name)) {
                entries.put(name, changed);
            }
        }
        if (this == CHANGED_PARAMETER
                && (renamed.isEmpty() || !components.getFirst().startsWith("com/example/"))) {
            descriptions(entries)
                    .forEach(
                            name -> entries.computeIfPresent(name, (_, description) -> requiringSettings(description)));
        }
    }

    private static byte[] requiringSettings(byte[] description) {
        return new String(description, UTF_8)
                .replaceAll(" configuration-(pid|policy)=\"[^\"]*\"", "")
                .replaceFirst("xmlns/scr/v1\\.[01]\\.0", "xmlns/scr/v1.3.0")
                .replaceFirst(
                        "(<scr:component[^>]*)>",
                        "$1 configuration-policy=\"require\" configuration-pid=\"com.example.absent\">")
                .getBytes(UTF_8);
    }

    private static boolean isCall(MethodModel method) {
        return method.flags().has(AccessFlag.PUBLIC)
                && !method.flags().has(AccessFlag.STATIC)
                && !Set.of(INIT_NAME, "toString", "hashCode", "equals")
                        .contains(method.methodName().stringValue());
    }

    private static ClassTransform replacing(Predicate<MethodModel> selected, Consumer<CodeBuilder> body) {
        return ClassTransform.transformingMethods(selected, (method, element) -> {
            if (element instanceof CodeModel) {
                method.withCode(body);
            } else {
                method.with(element);
            }
        });
    }

    private static void fail(CodeBuilder code) {
        code.new_(FAILURE)
                .dup()
                .ldc(MESSAGE)
                .invokespecial(FAILURE, INIT_NAME, MethodTypeDesc.of(CD_void, CD_String))
                .athrow();
    }

    private static void hang(CodeBuilder code, Path release) {
        var file = ClassDesc.of("java.io.File");
        var again = code.newBoundLabel();
        code.invokestatic(ClassDesc.of("java.lang.Thread"), "interrupted", MethodTypeDesc.of(CD_boolean))
                .pop()
                .loadConstant(50_000_000L)
                .invokestatic(
                        ClassDesc.of("java.util.concurrent.locks.LockSupport"),
                        "parkNanos",
                        MethodTypeDesc.of(CD_void, CD_long))
                .new_(file)
                .dup()
                .ldc(release.toString())
                .invokespecial(file, INIT_NAME, MethodTypeDesc.of(CD_void, CD_String))
                .invokevirtual(file, "exists", MethodTypeDesc.of(CD_boolean))
                .ifeq(again);
        fail(code);
    }
}
