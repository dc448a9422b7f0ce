package org.quorate.cluster.operations;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;
import org.quorate.spi.operation.ApiCompatibility;

/** Holds the setting that restores the answers of 0.2.0. A change does not restart the operations that use it. */
@Component(configurationPid = "org.quorate.rest.api")
@Designate(ocd = CompatibilitySetting.Settings.class)
public final class CompatibilitySetting implements ApiCompatibility {
    private static final String CURRENT = "current";
    private static final String LEGACY = "0.2.0";

    @ObjectClassDefinition(name = "API compatibility")
    @interface Settings {
        @AttributeDefinition(
                name = "Compatibility",
                description = "With 0.2.0, /version reports the version of Quorate instead of the Proxmox VE API level,"
                        + " and a new firewall rule is inserted at pos instead of at the top.",
                options = {@Option(value = CURRENT), @Option(value = LEGACY)})
        String compatibility() default CURRENT;
    }

    private volatile boolean legacy;

    @Activate
    @Modified
    void configure(Settings settings) {
        legacy = settings.compatibility().equals(LEGACY);
    }

    @Override
    public boolean isLegacy() {
        return legacy;
    }
}
