package org.quorate.guest.ha;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.guest.GuestControl;
import org.quorate.guest.Migrations;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.storage.Volumes;
import org.quorate.tree.ClusterTree;

/** Runs containers for HA. */
@Component(
        service = ResourceRuntime.class,
        property = {ResourceRuntime.TYPE + "=ct", ResourceRuntime.WARN_ONLY + ":Boolean=true"})
public final class ContainerRuntime extends GuestResources {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Migrations migrations;

    /** Creates the runtime. */
    @Activate
    public ContainerRuntime(
            @Reference NodeIdentity self,
            @Reference ClusterTree tree,
            @Reference GuestControl control,
            @Reference Volumes volumes) {
        super(GuestType.LXC, self.name(), new GuestFiles(GuestType.LXC, tree), control, volumes);
    }

    @Override
    Optional<Migrations> migrations() {
        return Optional.ofNullable(migrations);
    }
}
