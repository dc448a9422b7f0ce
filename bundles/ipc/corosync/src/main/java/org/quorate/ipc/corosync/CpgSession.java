package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupMember;
import org.quorate.group.client.ClientGroups;
import org.quorate.group.client.ClientMembership;
import org.quorate.group.client.Fragment;
import org.quorate.group.client.RingChange;
import org.quorate.input.Excerpt;
import org.quorate.ipc.IpcClient;

/** A client of {@code cpg}. It is in at most one group. */
final class CpgSession extends CorosyncSession implements ClusterView.Listener {
    private static final int JOIN = 0;
    private static final int LEAVE = 1;
    private static final int SEND = 2;
    private static final int MEMBERS = 3;
    private static final int OWN_NODE = 4;
    private static final int BEGIN_ITERATION = 5;
    private static final int NEXT = 6;
    private static final int END_ITERATION = 7;
    private static final int FINALIZE = 8;
    private static final int ZERO_COPY_ALLOCATE = 9;
    private static final int ZERO_COPY_FREE = 10;
    private static final int ZERO_COPY_SEND = 11;
    private static final int SEND_FRAGMENT = 12;

    private static final Map<Integer, Integer> SIZES = Map.ofEntries(
            Map.entry(JOIN, 168),
            Map.entry(LEAVE, 160),
            Map.entry(SEND, 40),
            Map.entry(MEMBERS, 152),
            Map.entry(OWN_NODE, 16),
            Map.entry(BEGIN_ITERATION, 160),
            Map.entry(NEXT, 24),
            Map.entry(END_ITERATION, 24),
            Map.entry(FINALIZE, 16),
            Map.entry(ZERO_COPY_ALLOCATE, 16),
            Map.entry(ZERO_COPY_FREE, 16),
            Map.entry(ZERO_COPY_SEND, 16),
            Map.entry(SEND_FRAGMENT, 56));

    private static final int MAX_ITERATIONS = 16;
    private static final int MAX_LISTED_MEMBERS = 384;

    /** The groups of this node's own services, which expect one member per node. */
    private static final Pattern RESERVED =
            Pattern.compile("pve_dcdb_v1\0|pve_kvstore_v1\0|quorate[-._].*", Pattern.DOTALL);

    private record Joined(ClientMembership membership, CpgDelivery delivery) {}

    private final ClientGroups groups;
    private final ClusterView view;
    private final Handles<Iterator<Map.Entry<String, GroupMember>>> iterations = new Handles<>(MAX_ITERATIONS);
    private @Nullable Joined joined;
    private boolean leaving;
    private int changesAtFirstFragment;

    /** The bytes that the current large message still needs. */
    private int missingBytes;

    CpgSession(IpcClient client, ClientGroups groups, ClusterView view) {
        super(client, SIZES);
        this.groups = groups;
        this.view = view;
    }

    @Override
    public void ringFormed(RingChange ring) {
        client.event(CpgEvents.ring(ring));
    }

    @Override
    boolean serve(int id, ByteBuffer request) throws InterruptedException {
        return switch (id) {
            case JOIN -> join(request);
            case LEAVE -> reply(leave().message(1));
            case SEND -> send(request);
            case SEND_FRAGMENT -> sendFragment(request);
            case MEMBERS -> reply(members(request));
            case OWN_NODE -> reply(Status.OK.message(7, 32).putInt(groups.nodeId()));
            case BEGIN_ITERATION -> reply(beginIteration(request));
            case NEXT -> reply(next(iterations.get(request.getLong(16))));
            case END_ITERATION ->
                reply((iterations.remove(request.getLong(16)) == null ? Status.LIBRARY : Status.OK).message(11));
            case FINALIZE -> {
                mute();
                yield reply(Status.OK.message(12));
            }
            default -> {
                client.warn("zero-copy messages are not supported; use cpg_mcast_joined");
                yield reply(Status.NOT_SUPPORTED.message(id));
            }
        };
    }

    /** Returns the group at offset 16; empty if its length is invalid. */
    private static Optional<String> group(ByteBuffer request) {
        int length = request.getInt(16);
        if (length < 1 || length > CpgEvents.MAX_NAME_BYTES) {
            return Optional.empty();
        }
        return Optional.of(ISO_8859_1.decode(request.slice(24, length)).toString());
    }

    private boolean join(ByteBuffer request) {
        if (joined != null && leaving && !joined.delivery().hasLeft()) {
            return false;
        }
        var group = group(request);
        var status = joined != null && !leaving
                ? Status.EXIST
                : group.map(name -> join(name, request.getInt(152), (request.getInt(160) & 1) != 0))
                        .orElse(Status.INVALID_PARAM);
        return reply(status.message(0));
    }

    private Status join(String group, int pid, boolean wantsRing) {
        if (RESERVED.matcher(group).matches()) {
            client.warn("refused to join " + Excerpt.of(group.replace("\0", ""), 40)
                    + ", a group of the node itself; do not run pmxcfs on this node");
            return Status.ACCESS;
        }
        if (pid == (int) ProcessHandle.current().pid()) {
            client.warn("refused to join a group with the process ID of the node");
            return Status.ACCESS;
        }
        if (groups.groups().getOrDefault(group, List.of()).size() >= CpgEvents.MAX_LIST) {
            return Status.NO_RESOURCES;
        }
        var delivery = new CpgDelivery(client, group, new GroupMember(groups.nodeId(), pid), () -> {
            if (wantsRing) {
                ringFormed(view.ring());
            }
        });
        var membership = groups.join(group, pid, delivery);
        if (membership.isEmpty()) {
            return Status.EXIST;
        }
        joined = new Joined(membership.get(), delivery);
        leaving = false;
        missingBytes = 0;
        return Status.OK;
    }

    private Status leave() {
        if (joined == null || leaving) {
            return Status.NOT_EXIST;
        }
        leaving = true;
        joined.membership().leave();
        return Status.OK;
    }

    private boolean send(ByteBuffer request) throws InterruptedException {
        int length = request.getInt(32);
        if (length < 0 || length > Math.min(request.limit() - 40, Fragment.MAX_BYTES)) {
            return malformed("it has sent a message with an invalid length");
        }
        if (joined == null || leaving) {
            client.warn("discarded a message, because the client is in no group");
            return true;
        }
        return joined.membership().send(request.slice(40, length));
    }

    private boolean sendFragment(ByteBuffer request) throws InterruptedException {
        int total = request.getInt(32);
        int length = request.getInt(40);
        int part = request.getInt(48);
        if (length < 0
                || length > Math.min(request.limit() - 56, Fragment.MAX_BYTES)
                || part < Fragment.FIRST
                || part > Fragment.LAST) {
            return malformed("it has sent an invalid fragment");
        }
        if (joined == null || leaving) {
            return reply(Status.NOT_EXIST.message(18));
        }
        if (total < 0 || total > Fragment.MAX_TOTAL_BYTES) {
            return reply(Status.TOO_BIG.message(18));
        }
        if (part == Fragment.FIRST) {
            changesAtFirstFragment = joined.delivery().changes();
            missingBytes = total;
            if (changesAtFirstFragment == 0) {
                return false; // the client's own join would interrupt the message
            }
        }
        if (changesAtFirstFragment != joined.delivery().changes()) {
            return reply(Status.INTERRUPT.message(18));
        }
        if (length > missingBytes || (part == Fragment.LAST && length < missingBytes)) {
            return reply(Status.INVALID_PARAM.message(18)); // libcpg would write past its buffer on other nodes
        }
        if (!joined.membership().send(new Fragment(part, total), request.slice(56, length))) {
            return false;
        }
        missingBytes -= length;
        return reply(Status.OK.message(18));
    }

    private ByteBuffer members(ByteBuffer request) {
        var members = group(request).map(groups.groups()::get).orElse(List.of());
        boolean fits = members.size() <= CpgEvents.MAX_LIST;
        var reply = (fits ? Status.OK : Status.TOO_BIG).message(3, 32 + 24 * MAX_LISTED_MEMBERS);
        if (fits) {
            reply.putInt(members.size()).position(32);
            members.forEach(member -> CpgEvents.putAddress(reply, member, 0));
        }
        return reply;
    }

    private ByteBuffer beginIteration(ByteBuffer request) {
        var all = groups.groups();
        var entries = new ArrayList<Map.Entry<String, GroupMember>>();
        BiConsumer<String, List<GroupMember>> addMembers =
                (name, members) -> members.forEach(member -> entries.add(Map.entry(name, member)));
        switch (request.getInt(152)) {
            case 1 -> all.keySet().forEach(name -> entries.add(Map.entry(name, new GroupMember(0, 0))));
            case 2 -> group(request).ifPresent(name -> addMembers.accept(name, all.getOrDefault(name, List.of())));
            case 3 -> all.forEach(addMembers);
            default -> {
                return Status.INVALID_PARAM.message(9, 32);
            }
        }
        return iterations.open(9, entries.iterator());
    }

    private static ByteBuffer next(@Nullable Iterator<Map.Entry<String, GroupMember>> iteration) {
        if (iteration == null || !iteration.hasNext()) {
            return (iteration == null ? Status.LIBRARY : Status.NO_SECTIONS).message(10, 168);
        }
        var entry = iteration.next();
        return CpgEvents.putGroup(Status.OK.message(10, 168), entry.getKey())
                .putInt(160, entry.getValue().nodeId())
                .putInt(164, entry.getValue().pid());
    }

    private void mute() {
        view.remove(this);
        if (joined != null) {
            joined.delivery().mute();
        }
    }

    @Override
    public void close() {
        mute();
        if (joined != null) {
            joined.membership().close();
        }
    }
}
