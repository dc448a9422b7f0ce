package org.quorate.operations.declaration;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.Route;

/** The routes and commands that the class of an {@link OperationProvider} declares. */
public record Declarations(List<RouteBinding> routes, List<CommandBinding> commands) {
    /** Those of a provider that is not served. */
    public static final Declarations NONE = new Declarations(List.of(), List.of());

    /**
     * Reads the annotations, without running the provider's code.
     *
     * @throws IllegalArgumentException with the method and the problem, if a declaration is invalid
     */
    public static Declarations of(Class<?> provider) {
        var found = new Declarations(new ArrayList<>(), new ArrayList<>());
        Stream.concat(Stream.of(provider.getMethods()), Stream.of(provider.getDeclaredMethods()))
                .distinct()
                .filter(method -> method.isAnnotationPresent(Operation.class) || isBound(method))
                .sorted(Comparator.comparing(Method::getName).thenComparing(Method::getParameterCount))
                .forEach(method -> {
                    try {
                        found.add(provider, method);
                    } catch (IllegalArgumentException e) {
                        throw new IllegalArgumentException(
                                provider.getSimpleName() + "." + method.getName() + ": " + e.getMessage(), e);
                    }
                });
        return found;
    }

    private static boolean isBound(Method method) {
        return method.getAnnotationsByType(Route.class).length + method.getAnnotationsByType(Command.class).length > 0;
    }

    private void add(Class<?> provider, Method method) {
        var operation = method.getAnnotation(Operation.class);
        if (operation == null || !isBound(method) || !Modifier.isPublic(method.getModifiers()) || method.isBridge()) {
            throw new IllegalArgumentException(
                    "must be a public method of a public class, with @Operation and a @Route or @Command");
        }
        method.setAccessible(true);
        for (var route : method.getAnnotationsByType(Route.class)) {
            var text = Inheritance.expand(provider, route.value());
            routes.add(RouteBinding.parse(
                    text,
                    new Binding(
                            provider,
                            method,
                            route.view(),
                            route.defaults(),
                            route.fixed(),
                            text.contains(" " + RouteBinding.NODE_PREFIX),
                            false)));
        }
        for (var command : method.getAnnotationsByType(Command.class)) {
            // An empty placeholder leaves a gap.
            var words = Inheritance.expand(provider, command.value())
                    .replaceAll(" +", " ")
                    .strip();
            commands.addAll(CommandBinding.parse(
                    words,
                    Inheritance.expand(provider, command.prompted()),
                    new Binding(provider, method, command.view(), command.defaults(), command.fixed(), false, true)));
        }
    }
}
