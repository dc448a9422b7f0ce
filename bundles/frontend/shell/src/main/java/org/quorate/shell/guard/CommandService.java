package org.quorate.shell.guard;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginOrigin;

/** The service behind one or more commands. Getting the service object runs the activation of its component, which can fail or block. */
public final class CommandService {
    private final PluginOrigin origin;
    private final CommandProxy service;
    private final AtomicBoolean inspecting = new AtomicBoolean();
    private volatile @Nullable List<Method> methods;

    /** Does not get the service object yet. */
    public CommandService(PluginOrigin origin, CommandProxy service) {
        this.origin = origin;
        this.service = service;
    }

    PluginOrigin origin() {
        return origin;
    }

    /** Returns the public methods; empty if the component is not available. Only one thread at a time can be blocked by a plugin. */
    List<Method> methods() {
        var known = methods;
        if (known != null) {
            return known;
        }
        if (origin.builtIn()) {
            return inspect();
        }
        return inspecting.get()
                ? List.of()
                : PluginCode.attempt(origin, "activation of a command service", this::inspect)
                        .orElse(List.of());
    }

    private List<Method> inspect() {
        inspecting.set(true);
        try {
            var target = service.getTarget();
            if (target == null) {
                return List.of();
            }
            var found = List.of(target.getClass().getMethods());
            methods = found;
            return found;
        } finally {
            service.ungetTarget();
            inspecting.set(false);
        }
    }
}
