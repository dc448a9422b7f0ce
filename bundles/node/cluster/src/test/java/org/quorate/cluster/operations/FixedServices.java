package org.quorate.cluster.operations;

import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.quorate.node.demand.Demands;

/** Supplies the services of a test. */
final class FixedServices {
    private FixedServices() {}

    static Demands of(Object... services) {
        return (Demands) Proxy.newProxyInstance(
                Demands.class.getClassLoader(),
                new Class<?>[] {Demands.class},
                (_, _, arguments) -> Stream.of(services)
                        .filter(((Class<?>) arguments[0])::isInstance)
                        .findFirst());
    }
}
