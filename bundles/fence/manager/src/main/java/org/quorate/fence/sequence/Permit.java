package org.quorate.fence.sequence;

import java.util.Optional;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceRequest;

/** Decides whether this node may fence another. */
public final class Permit {
    private Permit() {}

    /**
     * Returns why the request is refused; empty if it may be carried out.
     *
     * @param self whether the target is this node
     * @param member whether the target is a member of this partition
     */
    public static Optional<String> refusal(FenceRequest request, boolean quorate, boolean self, boolean member) {
        if (!quorate) {
            return Optional.of("this partition is not quorate and cannot fence: the other nodes may still be running."
                    + (request.action() == FenceAction.ON ? " Power on " : " If they are not, power off ")
                    + request.node() + " manually; 'pvecm explain' shows how to regain quorum");
        }
        if (request.action() == FenceAction.ON) {
            return Optional.empty();
        }
        if (self) {
            return Optional.of("a node cannot fence itself; run this command on another node");
        }
        return member && !request.member()
                ? Optional.of(request.node() + " is an active member of this cluster; use --force to fence it anyway")
                : Optional.empty();
    }
}
