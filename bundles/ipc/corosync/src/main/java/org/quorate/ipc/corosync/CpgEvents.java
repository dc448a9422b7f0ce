package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.client.Fragment;
import org.quorate.group.client.RingChange;

/** Encodes the events of the service {@code cpg}. */
final class CpgEvents {
    /** The client library's arrays have this size, and it does not check it. */
    static final int MAX_LIST = 128;

    static final int MAX_NAME_BYTES = 128;

    private CpgEvents() {}

    static ByteBuffer putGroup(ByteBuffer message, String group) {
        return message.putInt(24, group.length()).put(32, group.getBytes(ISO_8859_1));
    }

    static void putAddress(ByteBuffer message, GroupMember member, int reason) {
        message.putInt(member.nodeId())
                .putInt(0)
                .putInt(member.pid())
                .putInt(0)
                .putInt(reason)
                .putInt(0);
    }

    static ByteBuffer change(String group, MembershipChange change) {
        int addresses =
                change.members().size() + change.left().size() + change.joined().size();
        var event = putGroup(Status.OK.message(4, 184 + 24 * addresses), group)
                .putInt(160, change.members().size())
                .putInt(168, change.joined().size())
                .putInt(176, change.left().size())
                .position(184);
        change.members().forEach(member -> putAddress(event, member, 0));
        for (var list : List.of(change.left(), change.joined())) {
            list.forEach(
                    entry -> putAddress(event, entry.member(), entry.reason().code()));
        }
        return event;
    }

    static ByteBuffer ring(RingChange ring) {
        var event = Status.OK
                .message(13, 48 + 4 * ring.members().size())
                .putInt(24, ring.ring().representative())
                .putLong(32, ring.ring().sequence())
                .putInt(40, ring.members().size())
                .position(44);
        ring.members().forEach(event::putInt);
        return event;
    }

    /** Encodes a message as one event, or as fragments that the client library joins. */
    static void message(String group, GroupMember sender, ByteBuffer content, Consumer<ByteBuffer> events) {
        int total = content.remaining();
        if (total <= Fragment.MAX_BYTES) {
            events.accept(putGroup(Status.OK.message(5, 184 + total), group)
                    .putInt(160, total)
                    .putInt(168, sender.nodeId())
                    .putInt(176, sender.pid())
                    .put(184, content, content.position(), total));
            return;
        }
        for (int done = 0; done < total; done += Fragment.MAX_BYTES) {
            int length = Math.min(total - done, Fragment.MAX_BYTES);
            events.accept(putGroup(Status.OK.message(17, 200 + length), group)
                    .putInt(160, total)
                    .putInt(168, length)
                    .putInt(176, sender.nodeId())
                    .putInt(184, sender.pid())
                    .putInt(192, done == 0 ? Fragment.FIRST : done + length == total ? Fragment.LAST : Fragment.MIDDLE)
                    .put(200, content, content.position() + done, length));
        }
    }
}
