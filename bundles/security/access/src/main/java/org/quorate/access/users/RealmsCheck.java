package org.quorate.access.users;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.Realm;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.pve.formats.SecretFile;
import org.quorate.spi.access.RealmPasswords;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Checks {@code domains.cfg} and the passwords of its realms. */
@Component
public final class RealmsCheck implements FileCheck {
    private final Set<String> pluginTypes = ConcurrentHashMap.newKeySet();

    /** The reference is static, so the check is registered again, and runs again, when a realm plugin starts or stops. */
    @Reference(
            service = RealmPasswords.class,
            target = "(!(component.name=org.quorate.access.ldap.*))", // the built-in types are always valid
            cardinality = ReferenceCardinality.MULTIPLE,
            policyOption = ReferencePolicyOption.GREEDY)
    void addPlugin(Map<String, ?> properties) {
        pluginTypes.addAll(Realms.types(properties));
    }

    @Override
    public List<String> files() {
        return List.of(Realm.FILE, "priv/realm/*.pw");
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return path.equals(Realm.FILE) ? DomainsConfig.parse(content).check(pluginTypes) : SecretFile.check(content);
    }
}
