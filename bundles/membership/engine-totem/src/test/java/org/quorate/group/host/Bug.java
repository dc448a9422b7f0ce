package org.quorate.group.host;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a faulty plugin does instead of its work. A proxy counts as a plugin. */
enum Bug {
    ERROR("threw java.lang.NoClassDefFoundError"),
    NULL("returned null"),
    /** Ignores interrupts. */
    BLOCK("did not return");

    final String symptom;

    Bug(String symptom) {
        this.symptom = symptom;
    }

    /**
     * Returns a plugin that delegates to the target, except in the methods with matching names.
     *
     * @param release ends a blocked call
     */
    <T> T in(Class<T> type, T target, Predicate<String> methods, CompletableFuture<?> release) {
        return in(Bug.class.getClassLoader(), type, target, methods, release);
    }

    /** Defines the plugin's class in the given loader. */
    <T> T in(ClassLoader loader, Class<T> type, T target, Predicate<String> methods, CompletableFuture<?> release) {
        return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, (_, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                throw new AssertionError(method.getName() + " is plugin code too");
            }
            try {
                return methods.test(method.getName()) ? strike(release) : method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    @Nullable
    Object strike(CompletableFuture<?> release) {
        if (this == ERROR) {
            throw new NoClassDefFoundError("com/example/Missing");
        }
        if (this == BLOCK) {
            release.join();
        }
        return null;
    }
}
