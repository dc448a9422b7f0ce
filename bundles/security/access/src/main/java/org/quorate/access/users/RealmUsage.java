package org.quorate.access.users;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Realm;
import org.quorate.access.files.TreeFiles;
import org.quorate.containment.ExtensionUsage;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.spi.access.RealmPasswords;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Lists the realm types of {@code domains.cfg}. */
@Component
public final class RealmUsage implements ExtensionUsage {
    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public RealmUsage(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public List<Use> uses() throws TreeException {
        return DomainsConfig.parse(tree.contentOrEmpty(Realm.FILE)).realms().values().stream()
                .map(realm -> new Use(
                                RealmPasswords.class,
                                RealmPasswords.TYPE,
                                realm.type(),
                                Realm.FILE + ": realm " + realm.name() + " uses the type " + realm.type(),
                                "remove the realm")
                        .tested(passwords -> new Realms(new TreeFiles(tree)).test((RealmPasswords) passwords, realm)))
                .toList();
    }
}
