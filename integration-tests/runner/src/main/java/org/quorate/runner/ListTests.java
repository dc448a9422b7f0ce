package org.quorate.runner;

import static java.util.stream.Collectors.joining;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;
import static org.junit.platform.launcher.EngineFilter.includeEngines;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Set;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Prints one line for each test method of the modules in the arguments: the module, the top-level class, the method, whether the class orders
 * its methods, and the tags, separated by tabs.
 */
public final class ListTests {
    private static final String CLASS_PATH = "classpath=";

    private ListTests() {}

    public static void main(String[] modules) throws IOException {
        for (var module : modules) {
            try (var loader = new URLClassLoader(classPath(Path.of(module)), ListTests.class.getClassLoader())) {
                Thread.currentThread().setContextClassLoader(loader);
                print(module);
            }
        }
    }

    private static URL[] classPath(Path module) throws IOException {
        var urls = new ArrayList<URL>();
        for (var line : Files.readAllLines(module.resolve("target/test-jvm"))) {
            if (line.startsWith(CLASS_PATH)) {
                for (var entry : line.substring(CLASS_PATH.length()).split(File.pathSeparator, -1)) {
                    urls.add(Path.of(entry).toUri().toURL());
                }
            }
        }
        return urls.toArray(URL[]::new);
    }

    private static void print(String module) {
        var plan = LauncherFactory.create()
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClasspathRoots(Set.of(Path.of(module, "target/test-classes"))))
                        .filters(includeEngines(RunTests.ENGINE), includeClassNamePatterns("[^$]*Test"))
                        .build());
        for (var engine : plan.getRoots()) {
            plan.getChildren(engine).forEach(type -> print(module, plan, type));
        }
    }

    private static void print(String module, TestPlan plan, TestIdentifier type) {
        var source = (ClassSource) type.getSource().orElseThrow();
        for (var test : plan.getDescendants(type)) {
            if (test.getSource().orElse(source) instanceof MethodSource method) {
                boolean ordered = AnnotationSupport.isAnnotated(method.getJavaClass(), TestMethodOrder.class);
                System.out.println(String.join(
                        "\t",
                        module,
                        source.getClassName(),
                        method.getMethodName(),
                        Boolean.toString(ordered),
                        test.getTags().stream().map(TestTag::getName).collect(joining(","))));
            }
        }
    }
}
