package org.quorate.containment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A service that lists the extensions that a configuration selects, so that the plugin manager does not remove them. It must not activate
 * an idle feature.
 */
public interface ExtensionUsage {
    /** A property that each service is considered to have: the symbolic name of its bundle. */
    String BUNDLE = "bundle.symbolic.name";

    /** Tests the service of an extension. */
    @FunctionalInterface
    interface ServiceTest {
        /** Returns the problem, or empty if the service works. A checked exception is a problem, and any other one a fault. */
        Optional<String> run(Object service) throws Exception;
    }

    /**
     * One entry of a configuration, and the services that can serve it.
     *
     * @param types the interfaces of the extension point
     * @param properties the values that the service's properties must have
     * @param accepts tests the service object, for an extension point without properties
     * @param description has the form {@code FILE: ENTRY uses EXTENSION}
     * @param remedy how to stop using the extension, as an imperative
     * @param test calls the service as this entry does, without an effect; an exception means that the entry does not work
     */
    record Use(
            List<String> types,
            Map<String, String> properties,
            Predicate<Object> accepts,
            String description,
            String remedy,
            Optional<ServiceTest> test) {
        /** Creates a use without a test. */
        public Use(
                List<String> types,
                Map<String, String> properties,
                Predicate<Object> accepts,
                String description,
                String remedy) {
            this(types, properties, accepts, description, remedy, Optional.empty());
        }

        /** Returns this use with a test. */
        public Use tested(ServiceTest with) {
            return new Use(types, properties, accepts, description, remedy, Optional.of(with));
        }

        /** Creates the use of an extension that a service property names. */
        public Use(Class<?> type, String property, String name, String description, String remedy) {
            this(List.of(type.getName()), Map.of(property, name), _ -> true, description, remedy);
        }
    }

    /** Returns what this node's configuration selects, whether it is installed or not. Needs no quorum. */
    List<Use> uses() throws Exception;
}
