package com.example.diagnosed;

import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.log.LoggerFactory;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** A plugin with settings and a faulty command. */
@Component(service = Diagnosed.class, immediate = true, configurationPid = "example")
@GogoCommand(
        scope = "example",
        function = {"crash", "settings"})
@Designate(ocd = Diagnosed.Config.class)
public final class Diagnosed {
    @ObjectClassDefinition(name = "Example")
    @interface Config {
        @AttributeDefinition(description = "Number of attempts.", min = "1", max = "9")
        int attempts() default 3;

        @AttributeDefinition(type = AttributeType.PASSWORD)
        String pin() default "";
    }

    private final Config config;

    @Activate
    public Diagnosed(Config config, @Reference LoggerFactory loggers) {
        this.config = config;
        loggers.getLogger(Diagnosed.class).info("activated with {} attempts", config.attempts());
    }

    public String settings() {
        return config.attempts() + " " + config.pin();
    }

    public void crash() {
        throw new AssertionError("out of order");
    }
}
