package org.quorate.status.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.Version;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeRelease;

/** Publishes the version of this node. That is the version of the API bundle, because a plugin may have replaced this bundle. */
@Component
public final class VersionPublisher {
    /** Publishes the version once; the status group passes it on to nodes that join later. */
    @Activate
    public VersionPublisher(@Reference ClusterStatus status) {
        var version = FrameworkUtil.getBundle(ClusterStatus.class).getVersion();
        status.put(NodeRelease.KEY, text(version).getBytes(UTF_8));
    }

    /** Returns the version in the form that {@code quorate --version} prints. */
    static String text(Version version) {
        var release = version.getMajor() + "." + version.getMinor() + "." + version.getMicro();
        return version.getQualifier().isEmpty() ? release : release + "-" + version.getQualifier();
    }
}
