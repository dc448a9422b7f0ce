package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.quorum.votes.DeviceVote;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Chance;
import org.quorate.totem.frame.RingId;

/**
 * A QNetd server with the algorithm {@code ffsplit} and one vote, together with its clients. It decides only when the rings that its
 * clients report agree, rejects the losers before it votes for the winner, and notices a silent client only after a timeout.
 */
final class QuorumDevice {
    private static final long TICK_MILLIS = 100;

    /** With the default heartbeat of 8 s: when a client drops the vote of a silent server, and when the server drops a silent client. */
    private static final long LEASE_MILLIS = 9600;

    private static final long DEAD_PEER_MILLIS = 12_000;
    private static final long MAX_RECONNECT_MILLIS = 4500;

    /** After a loss of the server, an inquorate client without the vote lets the others reconnect first. */
    private static final long HEAD_START_MILLIS = 7000;

    /** One report of a ring in {@link #SLOW_ONE_IN} waits up to this long, as for heuristics. */
    private static final long SLOW_REPORT_MILLIS = 8000;

    private static final int SLOW_ONE_IN = 8;

    /** Whether the clients set {@code keep_active_partition_tie_breaker}. */
    boolean keepsActive = true;

    private final RingWorld world;
    private final Chance chance;
    private final List<Client> clients = new ArrayList<>();

    /** The machine whose heuristics alone pass, if there is one. */
    private Optional<Machine> favoured = Optional.empty();

    /** The partition that has the vote, and the one that should have it. They differ without {@link #keepsActive}, or if an evicted node has won. */
    private List<Integer> active = List.of();

    private List<Integer> entitled = List.of();
    private long busyAt;

    private static final class Client {
        final Machine machine;
        final SimulatedNode node;
        long cutUntil;

        /** The server's side of the connection. */
        boolean connected;

        int life;
        int boot;
        long heardAt;
        long connectsAt;
        RingId reported = RingId.NONE;
        List<Integer> members = List.of();
        RingId pending = RingId.NONE;
        long reportsAt;

        /** What the client's process remembers across connections. */
        boolean hadVote;

        boolean lostServer;

        /** What the server has decided about the reported ring. */
        DeviceVote vote = DeviceVote.ASKED;

        Client(Machine machine, SimulatedNode node) {
            this.machine = machine;
            this.node = node;
        }
    }

    QuorumDevice(RingWorld world) {
        this.world = world;
        this.chance = new Chance(world.plan.seed(), -3);
        world.machines.forEach(machine -> clients.add(new Client(machine, world.node(machine))));
        if (world.plan.layout().hasQuorumDevice()) {
            tick();
        }
    }

    /** Lets only the heuristics of this machine pass; with empty, all have the same result. */
    void favour(Optional<Machine> machine) {
        favoured = machine;
    }

    /** Cuts the link between a machine and the server for a while. */
    void cut(Machine machine, long millis) {
        clients.get(machine.id - 1).cutUntil = world.now() + millis;
    }

    /** Restarts the server, which forgets the active partition. */
    void restart() {
        for (var client : clients) {
            client.lostServer = true;
            disconnect(client);
        }
        active = List.of();
        entitled = List.of();
    }

    /** Restores all links, and ends the preference. */
    void heal() {
        clients.forEach(client -> client.cutUntil = 0);
        favoured = Optional.empty();
    }

    /** Returns whether these nodes are a half that must get or keep the vote, because no other node deserves it. */
    boolean backs(Collection<SimulatedNode> half) {
        if (2 * half.size() != clients.size()
                || favoured.filter(machine -> !half.contains(world.node(machine)))
                        .isPresent()) {
            return false;
        }
        return clients.stream()
                .allMatch(client -> half.contains(client.node)
                        ? isHeard(client) && entitled.contains(client.machine.id)
                        : !client.node.isAlive()
                                || !entitled.contains(client.machine.id)
                                || world.cluster.nemesis().sickNodes().isAtFault(client.node));
    }

    /** Returns when the server last waited for a timeout or a report. Nodes cannot shorten that time. */
    long busyAt() {
        return busyAt;
    }

    private void tick() {
        world.after(TICK_MILLIS, this::tick);
        clients.forEach(this::follow);
        var connected = clients.stream().filter(client -> client.connected).toList();
        if (connected.stream().allMatch(this::isStable)) {
            decide(connected);
        }
        for (var client : connected) {
            if (isHeard(client) && client.node.ring().equals(client.reported)) {
                client.node.deviceVotes(client.vote);
                client.hadVote = client.vote == DeviceVote.ASKED ? client.hadVote : client.vote == DeviceVote.FOR;
            } else {
                busyAt = world.now();
            }
        }
    }

    private boolean reaches(Client client) {
        return client.machine.isOn() && world.now() >= client.cutUntil;
    }

    private boolean isHeard(Client client) {
        return client.connected && reaches(client) && client.node.isAlive() && client.node.life() == client.life;
    }

    private static boolean isBarred(Client client) {
        return client.node.quarantined().stream().anyMatch(what -> what.barsFromDevice(client.node.id()));
    }

    private void follow(Client client) {
        long silence = world.now() - client.heardAt;
        if (!client.connected) {
            connect(client);
        } else if (isHeard(client) && isBarred(client)) {
            disconnect(client); // before it reports its new ring
        } else if (isHeard(client) && silence <= LEASE_MILLIS) {
            client.heardAt = world.now();
            report(client);
        } else if (silence > DEAD_PEER_MILLIS || (reaches(client) && client.machine.boot() == client.boot)) {
            disconnect(client); // a timeout, or the client has closed the connection
        } else if (silence > LEASE_MILLIS) {
            client.node.deviceVotes(DeviceVote.SILENT);
        }
    }

    private void connect(Client client) {
        client.node.deviceVotes(DeviceVote.SILENT);
        if (client.life != client.node.life()) {
            client.life = client.node.life();
            client.hadVote = false;
            client.lostServer = false;
        }
        if (!client.node.isAlive() || isBarred(client) || world.now() < client.connectsAt) {
            return;
        }
        if (!reaches(client)) {
            client.lostServer = true;
        } else if (client.lostServer && keepsActive && !client.hadVote && !client.node.isQuorate()) {
            client.lostServer = false;
            client.connectsAt = world.now() + HEAD_START_MILLIS;
        } else {
            client.lostServer = false;
            client.connected = true;
            client.boot = client.machine.boot();
            client.heardAt = world.now();
            client.reported = RingId.NONE;
            client.pending = RingId.NONE;
            client.members = List.of();
            client.vote = DeviceVote.ASKED;
        }
    }

    private void disconnect(Client client) {
        client.node.deviceVotes(DeviceVote.SILENT);
        client.connected = false;
        client.connectsAt = world.now() + chance.between(0, MAX_RECONNECT_MILLIS);
    }

    private void report(Client client) {
        var ring = client.node.ring();
        if (!ring.equals(client.pending)) {
            client.pending = ring;
            client.reportsAt = world.now() + (chance.oneIn(SLOW_ONE_IN) ? chance.between(0, SLOW_REPORT_MILLIS) : 0);
        }
        if (!ring.equals(client.reported) && world.now() >= client.reportsAt) {
            client.reported = ring;
            client.members = client.node.members();
            client.vote = DeviceVote.ASKED;
        }
    }

    private boolean isStable(Client client) {
        return client.members.stream()
                .map(id -> clients.get(id - 1))
                .allMatch(member -> !member.connected || member.reported.equals(client.reported));
    }

    private void decide(List<Client> connected) {
        var winner = choose(connected, keepsActive ? active : List.of(), _ -> false);
        boolean allRejected = true;
        for (var client : connected) {
            if (!client.members.isEmpty() && !client.members.equals(winner) && client.vote != DeviceVote.AGAINST) {
                // The server votes only when each loser has confirmed its rejection, or has timed out.
                allRejected = false;
                client.vote = isHeard(client) ? DeviceVote.AGAINST : client.vote;
            }
        }
        if (allRejected && !winner.isEmpty()) {
            connected.stream()
                    .filter(client -> client.members.equals(winner))
                    .forEach(client -> client.vote = DeviceVote.FOR);
            active = winner;
            entitled = choose(connected, entitled, this::isRightlyEvicted);
        }
    }

    private boolean isRightlyEvicted(int id) {
        return world.cluster.nemesis().sickNodes().isAtFault(clients.get(id - 1).node)
                && clients.stream()
                        .flatMap(client -> client.node.quarantined().stream())
                        .anyMatch(what -> what.node() == id && what.decidedBy() != id);
    }

    /** Returns the members of the best partition; empty if none has half of the nodes. An unfit node loses a tie. */
    private List<Integer> choose(List<Client> connected, List<Integer> incumbent, Predicate<Integer> unfit) {
        Comparator<List<Integer>> rank = Comparator.<List<Integer>>comparingInt(List::size)
                .thenComparing(members -> favoured.filter(
                                machine -> members.contains(machine.id) && clients.get(machine.id - 1).connected)
                        .isPresent())
                .thenComparing(members -> members.stream()
                        .filter(id -> clients.get(id - 1).connected)
                        .count())
                .thenComparing(members -> incumbent.containsAll(members))
                .thenComparing(members -> members.stream().noneMatch(unfit))
                .thenComparing(members -> members.contains(1));
        return connected.stream()
                .map(client -> client.members)
                .filter(members -> 2 * members.size() >= clients.size())
                .max(rank)
                .orElse(List.of());
    }
}
