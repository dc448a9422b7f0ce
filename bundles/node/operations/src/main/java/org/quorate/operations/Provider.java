package org.quorate.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginContext;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.operations.declaration.Binding;
import org.quorate.operations.declaration.Declarations;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Subpaths;
import org.quorate.tree.Author;

/** One {@link OperationProvider} service. Its class is inspected, and its component activated, on first use. Thread safe. */
public final class Provider {
    private final String name;
    private final PluginOrigin origin;
    private final Supplier<Optional<Object>> service;
    private final Supplier<Declarations> inspection;
    private @Nullable Declarations declarations;
    private @Nullable Set<String> commandNames;

    Provider(
            String name,
            PluginOrigin origin,
            Optional<Set<String>> indexed,
            Supplier<Declarations> inspection,
            Supplier<Optional<Object>> service) {
        this.name = name;
        commandNames = indexed.orElse(null);
        this.origin = origin;
        this.inspection = inspection;
        this.service = service;
    }

    /** Returns the name of the component. */
    public String name() {
        return name;
    }

    /** Returns the bundle. */
    public PluginOrigin origin() {
        return origin;
    }

    /** Returns the routes and commands; none if a declaration is invalid, which is reported as a fault. */
    public synchronized Declarations declarations() {
        if (declarations == null) {
            try {
                declarations = inspection.get();
            } catch (RuntimeException | LinkageError e) {
                PluginFaults.report(origin, "the operations of " + name + " are not served: " + e.getMessage(), null);
                declarations = Declarations.NONE;
            }
        }
        return declarations;
    }

    /** Returns the names of the commands in the shell. */
    synchronized Set<String> commandNames() {
        if (commandNames == null) {
            commandNames = declarations().commands().stream()
                    .map(command -> command.syntax().shellName())
                    .collect(Collectors.toSet());
        }
        return commandNames;
    }

    /** Calls an operation, so that the history of the cluster file system records its changes under the caller's name. */
    @Nullable
    Object call(Binding binding, OperationContext context, Map<String, List<String>> given, Supplier<Subpaths> subpaths)
            throws InterruptedException {
        try (var _ = PluginContext.enter(origin)) {
            return invoke(binding, context, given, subpaths);
        }
    }

    private @Nullable Object invoke(
            Binding binding, OperationContext context, Map<String, List<String>> given, Supplier<Subpaths> subpaths)
            throws InterruptedException {
        var target = service.get()
                .orElseThrow(() -> new OperationException(
                        OperationException.Kind.UNAVAILABLE,
                        name + " cannot be activated; see 'quorate bundle diag " + origin.name() + "'"));
        try {
            return ScopedValue.where(Author.CURRENT, new Author(context.caller().getName(), ""))
                    .call(() -> Optional.ofNullable(binding.invoke(target, context, given, subpaths)))
                    .orElse(null);
        } catch (ReflectiveOperationException e) {
            switch (e.getCause()) {
                case null -> throw new IllegalStateException(e);
                case InterruptedException interrupted -> throw interrupted;
                case RuntimeException unchecked -> throw unchecked;
                case Error error -> throw error;
                case IOException failure -> throw new UncheckedIOException(failure.getMessage(), failure);
                case Throwable refusal -> {
                    var conflict = OperationException.conflict(refusal.getMessage());
                    conflict.initCause(refusal);
                    throw conflict;
                }
            }
        }
    }
}
