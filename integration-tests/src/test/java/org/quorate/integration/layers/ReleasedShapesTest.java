package org.quorate.integration.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/** Checks what the API baseline does not: a new case or component breaks an exhaustive switch or a record pattern. */
class ReleasedShapesTest {
    /** The simulator's lists of faults and invariants grow with the product. */
    private static final List<String> GROWING =
            List.of("org/quorate/simulator/FaultClass", "org/quorate/simulator/Invariant");

    @Test
    void releasedSealedTypesEnumsAndRecordsKeepTheirShape() throws IOException {
        var released = shapes(Path.of("../cnf/baseline"));
        var current = shapes(Path.of("../distribution/target/quorate"));
        released.keySet().retainAll(current.keySet()); // the baseline reports removed types
        GROWING.forEach(released::remove);

        assertThat(released.get("org/quorate/totem/RingTimer")).contains("TOKEN");
        assertThat(released.keySet())
                .filteredOn(type -> !Objects.equals(released.get(type), current.get(type)))
                .as("types whose cases or components differ from the release")
                .isEmpty();
    }

    private static Map<String, List<String>> shapes(Path directory) throws IOException {
        var shapes = new HashMap<String, List<String>>();
        try (var jars = Files.find(directory, 2, (path, _) -> path.toString().matches(".*/org\\.quorate[^/]*\\.jar"))) {
            for (var path : jars.toList()) {
                try (var jar = new JarFile(path.toFile())) {
                    addShapes(jar, shapes);
                }
            }
        }
        return shapes;
    }

    private static void addShapes(JarFile jar, Map<String, List<String>> shapes) throws IOException {
        var exported = exportedDirectories(jar);
        for (var entry : jar.stream().toList()) {
            var name = entry.getName();
            if (name.endsWith(".class") && exported.contains(name.substring(0, name.lastIndexOf('/') + 1))) {
                var type = ClassFile.of().parse(jar.getInputStream(entry).readAllBytes());
                if (type.flags().has(AccessFlag.PUBLIC)) {
                    shapes.put(type.thisClass().asInternalName(), shape(type));
                }
            }
        }
    }

    private static List<String> exportedDirectories(JarFile jar) throws IOException {
        var header = jar.getManifest().getMainAttributes().getValue("Export-Package");
        return header == null
                ? List.of()
                : Arrays.stream(header.replaceAll("\"[^\"]*\"", "").split(","))
                        .filter(clause -> !clause.contains("x-internal"))
                        .map(clause -> clause.replaceFirst(";.*", "").replace('.', '/') + "/")
                        .toList();
    }

    private static List<String> shape(ClassModel type) {
        var shape = new ArrayList<String>();
        type.findAttribute(Attributes.permittedSubclasses()).stream()
                .flatMap(permitted -> permitted.permittedSubclasses().stream())
                .map(subclass -> subclass.asInternalName())
                .sorted()
                .forEach(shape::add);
        type.findAttribute(Attributes.record()).stream()
                .flatMap(record -> record.components().stream())
                .forEach(component -> shape.add(component.name().stringValue()));
        type.fields().stream()
                .filter(field -> field.flags().has(AccessFlag.ENUM))
                .forEach(field -> shape.add(field.fieldName().stringValue()));
        return shape;
    }
}
