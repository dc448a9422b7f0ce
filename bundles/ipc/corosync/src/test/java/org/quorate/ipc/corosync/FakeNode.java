package org.quorate.ipc.corosync;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.cmap.KeyMap;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.client.ClientGroups;
import org.quorate.group.client.ClientListener;
import org.quorate.group.client.ClientMembership;
import org.quorate.group.client.Fragment;
import org.quorate.group.client.RingChange;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingId;
import org.quorate.ring.RingPhase;
import org.quorate.ring.RingStatus;

/** Node 1 of two, whose groups deliver at once. */
final class FakeNode implements ClientGroups, CfgSession.Node, Quorum {
    final ClusterView view = new ClusterView();
    final KeyMap map = new KeyMap();
    final TrackedKeys keys = new TrackedKeys(() -> new TreeMap<>(map.added()));
    final SortedMap<String, List<GroupMember>> groups = new TreeMap<>();
    final List<ClientListener> listeners = new ArrayList<>();
    boolean full;
    boolean stopped;

    FakeNode() {
        var _ = map.watch(() -> {
            keys.invalidate();
            keys.current();
        });
        view.ringFormed(new RingChange(new RingId(1, 4), List.of(1), List.of(1), List.of()));
        view.quorumChanged(status());
    }

    static QuorumStatus tally(long ring, boolean quorate, Integer... members) {
        var nodes = Stream.of(members)
                .map(id -> new QuorumStatus.Node(id, 1, "n" + id, ""))
                .toList();
        return new QuorumStatus(
                "corosync_votequorum", 1, new RingId(1, ring), quorate, 2, 2, nodes.size(), 2, Set.of(), nodes);
    }

    @Override
    public QuorumStatus status() {
        return tally(4, false, 1);
    }

    @Override
    public void expectVotes(int votes) throws QuorumRefusedException {
        throw new QuorumRefusedException("refused");
    }

    @Override
    public void setVotes(int nodeId, int votes) {}

    @Override
    public int nodeId() {
        return 1;
    }

    @Override
    public SortedMap<String, List<GroupMember>> groups() {
        return groups;
    }

    @Override
    public Optional<ClientMembership> join(String group, int pid, ClientListener joined) {
        var self = new GroupMember(1, pid);
        listeners.add(joined);
        groups.put(group, List.of(self));
        joined.changed(new MembershipChange(
                List.of(self), List.of(), List.of(new MembershipChange.Change(self, MembershipChange.Reason.JOIN))));
        return Optional.of(new ClientMembership() {
            @Override
            public boolean send(ByteBuffer message) {
                if (!full) {
                    joined.delivered(self, message);
                }
                return !full;
            }

            @Override
            public boolean send(Fragment fragment, ByteBuffer content) {
                return !full;
            }

            @Override
            public void leave() {
                close();
                joined.changed(new MembershipChange(
                        List.of(),
                        List.of(new MembershipChange.Change(self, MembershipChange.Reason.LEAVE)),
                        List.of()));
            }

            @Override
            public void close() {
                groups.remove(group);
            }
        });
    }

    @Override
    public Runnable watch(Consumer<RingChange> unused) {
        throw new UnsupportedOperationException();
    }

    @Override
    public RingStatus ring() {
        var links = List.of(new LinkStatus(0, 1, "192.0.2.1", true), new LinkStatus(0, 2, "192.0.2.2", false));
        return new RingStatus(
                1, new RingId(1, 4), List.of(1), RingPhase.OPERATIONAL, Optional.of("udpu"), links, new TreeMap<>());
    }

    @Override
    public ClusterConfig cluster() {
        try {
            return ClusterConfig.parse(
                    "totem {\nversion: 2\ncluster_name: c\ntransport: udpu\n}\nnodelist {\nnode {\nnodeid: 1\nname: n1\nring0_addr: 192.0.2.1\n}\n}\n",
                    "test");
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public ClusterMembers members() {
        var addresses = new TreeMap<>(Map.of(0, new java.net.InetSocketAddress("192.0.2.1", 5405)));
        return new ClusterMembers(1, List.of(new ClusterMembers.ResolvedNode(1, "n1", 1, addresses)));
    }

    @Override
    public boolean kill(int nodeId, String reason) {
        return nodeId == 1;
    }

    @Override
    public void reload() {}

    @Override
    public void stop() {
        stopped = true;
    }
}
