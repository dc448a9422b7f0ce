package org.quorate.totem;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.RingEffect.DeliverAhead;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.pack.Packer;

/**
 * The newest packet of this node while nobody else has seen it. As long as the token waits here, more messages go into it; they are delivered
 * here at once, since nothing can come before them any more. So programs that each wait for their message before they send the next one cost
 * the ring one packet, not one each. Other nodes get an ordinary packet.
 */
final class OpenPacket {
    /** It is copied each time that it grows, and is lost whole if a piece of it is. */
    private static final int MAX_AREA_BYTES = 8192;

    private Multicast whole;
    private @Nullable Multicast undelivered;

    OpenPacket(Multicast first) {
        whole = first;
        undelivered = first;
    }

    /** Whether anything could be added to such a packet. */
    static boolean canGrow(byte[] packet) {
        return Packer.endsWhole(packet) && Packer.areaOf(packet) < MAX_AREA_BYTES;
    }

    /** As it is now. */
    Multicast whole() {
        return whole;
    }

    /** Whether some of it was delivered here: then so must the rest be, in parts. */
    boolean isBegun() {
        return undelivered != whole;
    }

    /**
     * Adds what is in another packet, if there is room.
     *
     * @param areaBytes of the ring's packets
     */
    boolean add(byte[] packet, int areaBytes) {
        int area = Packer.areaOf(whole.bytes()) + Packer.areaOf(packet);
        if (undelivered != null || !Packer.endsWhole(packet) || area > Math.min(areaBytes, MAX_AREA_BYTES)) {
            return false;
        }
        undelivered = whole.with(packet);
        whole = whole.with(Packer.join(whole.bytes(), packet));
        return true;
    }

    /** All before it is delivered. */
    void deliver(List<RingEffect> effects) {
        if (undelivered != null) {
            effects.add(new DeliverAhead(undelivered));
            undelivered = null;
        }
    }
}
