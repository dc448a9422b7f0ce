package org.quorate.shell.audit;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.quorate.access.SecretMask;
import org.quorate.spi.command.Audited;

/** Decides which calls are audited, and which of their arguments are recorded. */
final class AuditPolicy {
    /** The commands of Apache Felix that change the framework; they cannot carry {@link Audited}. */
    private static final Set<String> FELIX = Set.of(
            "install", "uninstall", "start", "stop", "update", "refresh", "resolve", "frameworklevel", "bundlelevel");

    private AuditPolicy() {}

    /** Returns the arguments to record, or empty if the call is not audited. */
    static Optional<List<String>> recorded(String scope, String function, Object target, List<Object> arguments) {
        if (target instanceof OptionDependentAudit program) {
            return program.auditedArguments(leading(arguments, Integer.MAX_VALUE));
        }
        if (scope.equals("felix") && FELIX.contains(function)) {
            return Optional.of(leading(arguments, Integer.MAX_VALUE));
        }
        var name = target instanceof Function ? "execute" : function;
        var overloads = Arrays.stream(target.getClass().getMethods())
                .filter(method -> method.getName().equalsIgnoreCase(name))
                .toList();
        if (overloads.stream()
                .anyMatch(method -> !method.isAnnotationPresent(Audited.class) && arity(method) == arguments.size())) {
            return Optional.empty();
        }
        return overloads.stream()
                .filter(method -> method.isAnnotationPresent(Audited.class))
                .map(method -> method.getAnnotation(Audited.class).arguments())
                .min(Integer::compare)
                .map(limit -> leading(arguments, limit));
    }

    private static long arity(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .filter(type -> type != CommandSession.class)
                .count();
    }

    private static List<String> leading(List<Object> arguments, int limit) {
        var shown = new ArrayList<>(SecretMask.arguments(
                arguments.stream().limit(limit).map(String::valueOf).toList()));
        if (arguments.size() > limit) {
            shown.add("...");
        }
        return shown;
    }
}
