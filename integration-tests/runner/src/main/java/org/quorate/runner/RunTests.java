package org.quorate.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.EngineFilter.includeEngines;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs test classes in the given order and in one launcher session, so that they can share a cluster. The arguments are the file for the
 * {@link EventLog}, and one {@code CLASS#METHOD,METHOD...} for each class.
 */
public final class RunTests {
    /** The class path of a module may have other engines, such as that of bnd, which needs a framework. */
    static final String ENGINE = "junit-jupiter";

    private RunTests() {}

    public static void main(String[] arguments) throws IOException {
        try (var events = new PrintStream(arguments[0], UTF_8)) {
            run(List.of(arguments).subList(1, arguments.length), events);
        }
        System.exit(0); // A failed test may have left threads running.
    }

    static void run(List<String> selections, PrintStream events) {
        try (var session = LauncherFactory.openSession()) {
            for (var selection : selections) {
                var parts = selection.split("[#,]", -1);
                var methods = List.of(parts).subList(1, parts.length);
                PostDiscoveryFilter selected = test -> FilterResult.includedIf(test.getSource()
                        .filter(source ->
                                source instanceof MethodSource method && !methods.contains(method.getMethodName()))
                        .isEmpty());
                var log = new EventLog(parts[0], events);
                log.started();
                session.getLauncher()
                        .execute(
                                LauncherDiscoveryRequestBuilder.request()
                                        .selectors(selectClass(parts[0]))
                                        .filters(includeEngines(ENGINE), selected)
                                        .build(),
                                log);
                log.finished();
            }
        }
    }
}
