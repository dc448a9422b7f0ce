package org.quorate.storage.service;

import java.util.Map;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.pve.edit.StorageRules;
import org.quorate.pve.formats.FormatException;
import org.quorate.spi.storage.StorageDriver;

/** Reports an invalid declaration of a storage type as a fault of its plugin, also while no storage is in use. */
@Component(immediate = true)
public final class DeclarationCheck {
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policyOption = ReferencePolicyOption.GREEDY)
    void addDriver(StorageDriver driver, Map<String, Object> properties) {
        try {
            StorageRules.of(properties);
        } catch (FormatException e) {
            var _ = PluginFaults.report(
                    PluginOrigin.of(driver),
                    "storage type " + properties.get(StorageDriver.TYPE) + ": " + e.getMessage(),
                    null);
        }
    }
}
