package org.quorate.access.users;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.access.operation.AclOperations;
import org.quorate.access.operation.GroupOperations;
import org.quorate.access.operation.PermissionOperations;
import org.quorate.access.operation.RealmOperations;
import org.quorate.access.operation.RoleOperations;
import org.quorate.access.operation.TokenOperations;
import org.quorate.access.operation.UserOperations;
import org.quorate.operations.AuditTrail;
import org.quorate.operations.Providers;
import org.quorate.operations.Request;
import org.quorate.operations.RouteDispatcher;
import org.quorate.spi.operation.OperationContext;
import org.quorate.tree.ClusterTree;

/** Sends requests to the real operations below {@code /access}, with their authorization and validation. */
final class AccessRoutes {
    private final RouteDispatcher routes;

    private record Context(Caller caller) implements OperationContext {}

    AccessRoutes(ClusterTree tree, AccountFiles accounts, UserDirectory users) {
        var providers = Providers.of(
                new UserOperations(accounts, users),
                new TokenOperations(accounts),
                new GroupOperations(accounts),
                new RoleOperations(accounts),
                new AclOperations(accounts),
                new RealmOperations(accounts, tree),
                new PermissionOperations(accounts));
        routes = new RouteDispatcher(providers, new AuditTrail());
    }

    /** Handles a request of the form {@code METHOD PATH KEY=VALUE...}. */
    @Nullable
    Object call(Caller caller, String request) throws InterruptedException {
        var words = List.of(request.split(" ", -1));
        var path = List.of(("access/" + words.get(1)).split("/", -1));
        Map<String, List<String>> parameters = new TreeMap<>();
        words.stream()
                .skip(2)
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> parameters.put(pair[0], List.of(pair[1])));
        return routes.call(
                routes.find(words.getFirst(), path).orElseThrow(),
                new Request(new Context(caller), words.getFirst(), path, parameters),
                () -> "test");
    }
}
