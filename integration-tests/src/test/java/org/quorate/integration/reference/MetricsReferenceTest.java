package org.quorate.integration.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Generates the tables of metrics from the calls of {@code MetricSink} in the source, because no single scrape has every series.
 * {@code MetricsTest} compares the names with those of a running cluster.
 */
class MetricsReferenceTest {
    private static final Set<String> TYPES = Set.of("gauge", "flag", "counter", "histogram");

    private final SortedMap<String, String> rows = new TreeMap<>();

    @Test
    void theReferenceIsCurrent() throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
            var task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources()));
            task.parse().forEach(unit -> new Calls(unit.getSourceFile().getName()).scan(unit, null));
        }
        GeneratedFile.of("docs/reference/metrics.md")
                .assertTables(List.of("Series", "Type", "Labels", "Meaning"), rows);
    }

    private static List<Path> sources() throws IOException {
        var sources = new ArrayList<Path>();
        try (var files = Files.walk(Path.of("../bundles"))) {
            for (var file : files.filter(path -> path.toString().matches(".*/src/main/java/.*\\.java"))
                    .toList()) {
                if (Files.readString(file).contains("\"quorate_")) {
                    sources.add(file);
                }
            }
        }
        return sources;
    }

    /** Adds the rows of one source file. A variable stands for the latest initializer or loop with its name. */
    private final class Calls extends TreeScanner<@Nullable Void, @Nullable Void> {
        private final Map<String, ExpressionTree> variables = new HashMap<>();
        private final String file;

        Calls(String file) {
            this.file = file;
        }

        @Override
        public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
            if (variable.getInitializer() != null) {
                variables.put(variable.getName().toString(), variable.getInitializer());
            }
            return super.visitVariable(variable, null);
        }

        @Override
        public @Nullable Void visitEnhancedForLoop(EnhancedForLoopTree loop, @Nullable Void unused) {
            variables.put(loop.getVariable().getName().toString(), loop.getExpression());
            return super.visitEnhancedForLoop(loop, null);
        }

        @Override
        public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
            if (call.getMethodSelect() instanceof MemberSelectTree method
                    && TYPES.contains(method.getIdentifier().toString())
                    && call.getArguments().size() >= 3) {
                add(method.getIdentifier().toString(), call.getArguments());
            }
            return super.visitMethodInvocation(call, null);
        }

        private void add(String type, List<? extends ExpressionTree> arguments) {
            var pairs = arguments.size() == 4 ? elements(arguments.get(3)) : arguments.subList(3, arguments.size());
            var labels = IntStream.iterate(0, index -> index < pairs.size(), index -> index + 2)
                    .mapToObj(index -> text(pairs.get(index)))
                    .toList();
            for (var element : elements(arguments.getFirst())) {
                var name = text(element);
                var row = GeneratedFile.row("`" + name + "`", type, GeneratedFile.code(labels), text(arguments.get(1)));
                assertThat(rows.computeIfAbsent(name, _ -> row))
                        .as("another report of %s in %s", name, file)
                        .isEqualTo(row);
            }
        }

        private List<? extends ExpressionTree> elements(ExpressionTree expression) {
            return switch (resolve(expression)) {
                case NewArrayTree array -> array.getInitializers();
                case MethodInvocationTree call
                when call.getMethodSelect().toString().equals("List.of") -> call.getArguments();
                default -> List.of(expression);
            };
        }

        /** The parser has already joined concatenated literals. */
        private String text(ExpressionTree expression) {
            if (resolve(expression) instanceof LiteralTree literal && literal.getValue() instanceof String text) {
                return text;
            }
            throw new AssertionError(file + ": cannot evaluate " + expression
                    + "; use literals for a metric's name, help and label names");
        }

        private ExpressionTree resolve(ExpressionTree expression) {
            return expression instanceof IdentifierTree name
                    ? variables.getOrDefault(name.getName().toString(), expression)
                    : expression;
        }
    }
}
