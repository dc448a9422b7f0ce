package org.quorate.rest.plugin;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Feature;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.glassfish.jersey.InjectionManagerProvider;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.glassfish.jersey.internal.inject.InjectionManager;
import org.glassfish.jersey.process.internal.RequestScope;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.model.Invocable;
import org.glassfish.jersey.server.spi.internal.ResourceMethodInvocationHandlerProvider;
import org.glassfish.jersey.spi.ExceptionMappers;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.operations.reply.ResultJson;
import org.quorate.rest.response.ApiException;
import org.quorate.tree.Author;

/**
 * Calls the resource methods of plugins with a deadline. A request that never ended would block the whole API, because the server waits
 * for all requests whenever a resource is added or removed.
 */
public final class GuardedInvocations implements Feature {
    private static final int FAILED = 500;

    private final Duration timeout;

    /** Creates the feature. */
    public GuardedInvocations(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public boolean configure(FeatureContext context) {
        var injection = InjectionManagerProvider.getInjectionManager(context);
        InvocationHandler handler =
                (resource, method, arguments) -> PluginOrigin.of(resource).builtIn()
                        ? asCaller(injection, resource, method, arguments)
                        : invoke(injection, resource, method, arguments);
        context.register(new AbstractBinder() {
            @Override
            protected void configure() {
                bind(new Handlers(handler)).to(ResourceMethodInvocationHandlerProvider.class);
            }
        });
        return true;
    }

    /** Calls a built-in route, so that the history of the cluster file system records its changes under the caller's name. */
    private static @Nullable Object asCaller(
            InjectionManager injection, Object resource, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        var request = injection.getInstance(ContainerRequest.class);
        return request.getSecurityContext().getUserPrincipal() instanceof Caller caller
                ? ScopedValue.where(Author.CURRENT, new Author(caller.getName(), ""))
                        .call(() -> method.invoke(resource, arguments))
                : method.invoke(resource, arguments);
    }

    /** Leaves methods that return an OSGi promise to the whiteboard's own handler. */
    private record Handlers(InvocationHandler handler) implements ResourceMethodInvocationHandlerProvider {
        @Override
        public @Nullable InvocationHandler create(Invocable method) {
            return method.getRawResponseType().getName().equals("org.osgi.util.promise.Promise") ? null : handler;
        }
    }

    /** Jersey expects every failure of the method inside an {@link InvocationTargetException}. */
    private @Nullable Object invoke(InjectionManager injection, Object resource, Method method, Object[] arguments)
            throws InvocationTargetException {
        var operation = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        var scope = injection.getInstance(RequestScope.class);
        var request = scope.referenceCurrent();
        try {
            return PluginCalls.call(resource, operation, timeout, InvocationTargetException.class, () -> {
                        var outcome = scope.runInScope(request, () -> attempt(resource, method, arguments));
                        return Optional.ofNullable(plain(outcome.get()));
                    })
                    .orElse(null);
        } catch (InvocationTargetException e) {
            var failure = Objects.requireNonNull(e.getCause());
            if (isExpected(injection, failure)) {
                throw e;
            }
            PluginFaults.threw(PluginOrigin.of(resource), operation, failure);
            throw fault(resource);
        } catch (PluginFaultException _) {
            throw fault(resource);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InvocationTargetException(new ApiException(FAILED, "this node is shutting down"));
        } finally {
            request.release();
        }
    }

    private interface Outcome {
        @Nullable
        Object get() throws ReflectiveOperationException;
    }

    /** Carries a checked exception out of the request scope, which would wrap it. */
    private static Outcome attempt(Object resource, Method method, Object[] arguments) {
        try {
            var result = method.invoke(resource, arguments);
            return () -> result;
        } catch (ReflectiveOperationException e) {
            return () -> {
                throw e;
            };
        }
    }

    /** A plugin reports an error to the client with a {@link WebApplicationException}, or one for which it has a mapper. */
    private static boolean isExpected(InjectionManager injection, Throwable failure) {
        var mappers = injection.getInstance(ExceptionMappers.class);
        return failure instanceof WebApplicationException
                || mappers.findMapping(failure).getClass()
                        != mappers.find(Throwable.class).getClass();
    }

    /** The client may be anonymous, so the details stay in the log. */
    private static InvocationTargetException fault(Object resource) {
        return new InvocationTargetException(new ApiException(
                FAILED, "plugin " + PluginOrigin.of(resource).name() + " failed; see the log of this node"));
    }

    private static @Nullable Object plain(@Nullable Object result) {
        return switch (result) {
            case null -> null;
            case StreamingOutput stream -> stream;
            case Response response
            when response.getEntity() instanceof Record
                    || response.getEntity() instanceof Collection
                    || response.getEntity() instanceof Map ->
                Response.fromResponse(response)
                        .entity(ResultJson.API.tree(response.getEntity()))
                        .build();
            case Record _, Collection<?> _, Map<?, ?> _, Optional<?> _ -> ResultJson.API.tree(result);
            default -> result;
        };
    }
}
