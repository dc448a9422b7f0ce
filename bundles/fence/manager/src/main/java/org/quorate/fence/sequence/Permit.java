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
            return Optional.of(
                    "this partition is not quorate, so the others may be at work; nothing is fenced from here."
                            + " If they are not, switch " + request.node() + " off by hand");
        }
        if (request.action() == FenceAction.ON) {
            return Optional.empty();
        }
        if (self) {
            return Optional.of("this node cannot see itself off; do it on another one");
        }
        return member && !request.member()
                ? Optional.of(request.node()
                        + " is a member of this cluster and works; with --force it is switched nevertheless")
                : Optional.empty();
    }
}
