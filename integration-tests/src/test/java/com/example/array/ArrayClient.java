package com.example.array;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** An ordinary plugin with a password, which remembers the settings of each activation. Port 13 makes its activation fail. */
@Component(service = ArrayClient.class, immediate = true, configurationPid = "array")
@GogoCommand(scope = "array", function = "activations")
@Designate(ocd = ArrayClient.Config.class)
public final class ArrayClient {
    private static final List<String> ACTIVATIONS = new CopyOnWriteArrayList<>();

    @ObjectClassDefinition(name = "Disk array")
    @interface Config {
        String host() default "localhost";

        @AttributeDefinition(min = "1", max = "65535")
        int port() default 80;

        int[] service_luns() default {};

        @AttributeDefinition(type = AttributeType.PASSWORD)
        String login() default "";
    }

    /** One of several pools. */
    @Component(
            service = {},
            configurationPid = "array.pool",
            configurationPolicy = ConfigurationPolicy.REQUIRE)
    @Designate(ocd = Pool.Config.class, factory = true)
    public static final class Pool {
        @ObjectClassDefinition(name = "Pool")
        @interface Config {
            @AttributeDefinition(type = AttributeType.PASSWORD)
            String _key() default "";
        }

        @Activate
        public Pool(Config config) {
            ACTIVATIONS.add("pool " + config._key());
        }

        @Deactivate
        void close() {
            ACTIVATIONS.add("pool closed");
        }
    }

    @Activate
    public ArrayClient(Config config) {
        if (config.port() == 13) {
            throw new IllegalStateException("the port is closed");
        }
        ACTIVATIONS.add(config.host() + ":" + config.port() + Arrays.toString(config.service_luns()) + config.login());
    }

    public String activations() {
        return String.join("|", ACTIVATIONS);
    }
}
