package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ring.RingExit;
import org.quorate.node.FatalErrors;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;

/**
 * Nodes that were removed from the cluster while they were off, and are started with the files that they had. A member that is
 * quorate tells such a node which version of the configuration lacks it. A node that is told so ends, if its own version is
 * lower and it is in no quorate partition: neither a partition of the network nor a member with an old file can make it end.
 */
@Component(service = {RemovedNodes.class, QuorumListener.class})
public final class RemovedNodes implements QuorumListener {
    private static final System.Logger LOG = System.getLogger(RemovedNodes.class.getName());

    /** For so long a node is told before it ends: who was in a quorate partition a moment ago may be there again. */
    static final Duration DOUBT = Duration.ofSeconds(2);

    /** A node that is heard again after this was started anew, and is named anew. */
    static final Duration SILENCE = Duration.ofMinutes(1);

    /** Without a key anybody can make nodes up. */
    private static final int MOST_NAMED = 32;

    private final ActiveConfiguration configuration;
    private final FatalErrors errors;
    private volatile boolean quorate;

    // On the ring thread.
    private final Map<Integer, Long> heard = new HashMap<>();
    private OptionalLong toldFrom = OptionalLong.empty();

    /** Not quorate yet. */
    @Activate
    public RemovedNodes(@Reference ActiveConfiguration configuration, @Reference FatalErrors errors) {
        this.configuration = configuration;
        this.errors = errors;
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        quorate = status.quorate();
    }

    /** A node sends that the transport does not know; answers the version that lacks it, if this node may tell. */
    OptionalLong heard(int node, InetAddress address, long now) {
        if (configuration.members().nodes().stream().anyMatch(each -> each.nodeId() == node)) {
            return OptionalLong.empty(); // it is being added
        }
        long version = configuration.cluster().configVersion();
        heard.values().removeIf(last -> now - last > SILENCE.toNanos());
        boolean named = heard.containsKey(node);
        if (named || heard.size() < MOST_NAMED) {
            heard.put(node, now);
        }
        if (!named && heard.containsKey(node)) {
            LOG.log(
                    Level.WARNING,
                    "ring: {0} sends as node {1}, which is not a member in configuration version {2}; stop"
                            + " that node if it does not exit",
                    address.getHostAddress(),
                    Integer.toUnsignedString(node),
                    Long.toUnsignedString(version));
        }
        return quorate ? OptionalLong.of(version) : OptionalLong.empty();
    }

    /** A member says that its configuration, which has that version, lacks this node. */
    void isStrangerTo(int member, long version, long now) {
        if (quorate) {
            toldFrom = OptionalLong.empty();
        } else if (Long.compareUnsigned(version, configuration.cluster().configVersion()) > 0) {
            if (toldFrom.isEmpty()) {
                toldFrom = OptionalLong.of(now);
            } else if (now - toldFrom.getAsLong() >= DOUBT.toNanos()) {
                var where = "corosync.conf of node " + Integer.toUnsignedString(member);
                RingExit.leaveOrStop(errors, configuration.members().removal(where, version), 2);
            }
        }
    }
}
