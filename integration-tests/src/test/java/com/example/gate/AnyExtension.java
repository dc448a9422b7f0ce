package com.example.gate;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Registers a service with the interface, property and value in the header {@code Extension}. It has a name, but does no work. */
@Component
public final class AnyExtension {
    @Activate
    public AnyExtension(BundleContext context) throws ClassNotFoundException {
        var header = context.getBundle().getHeaders().get("Extension").split(" ", -1);
        var type = context.getBundle().loadClass(header[0]);
        var service = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "name", "toString" -> header[2];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "equals" -> proxy == arguments[0];
                    case "model" -> 6;
                    case "compress" -> -1;
                    case "watchdog" -> throw new IOException("no such device");
                    default -> InvocationHandler.invokeDefault(proxy, method, arguments);
                });
        context.registerService(header[0], service, FrameworkUtil.asDictionary(Map.of(header[1], header[2])));
    }
}
