package org.quorate.group.host;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupMember;
import org.quorate.group.client.ClientGroups;
import org.quorate.group.client.ClientListener;
import org.quorate.group.client.ClientMembership;
import org.quorate.group.client.RingChange;
import org.quorate.ring.RingId;
import org.quorate.totem.cpg.Cpg;

/** The groups of other processes on this machine, and the listeners for ring changes. */
final class RingClients implements ClientGroups {
    private static final long TIMEOUT_SECONDS = 30;

    private final RingHost host;
    private final Cpg cpg;

    // Used only by the ring's thread.
    private final List<Consumer<RingChange>> listeners = new ArrayList<>();
    private final Set<Integer> stayed = new HashSet<>();
    private @Nullable RingChange current;

    RingClients(RingHost host, Cpg cpg) {
        this.host = host;
        this.cpg = cpg;
    }

    @Override
    public int nodeId() {
        return host.nodeId();
    }

    @Override
    public SortedMap<String, List<GroupMember>> groups() {
        var groups = new TreeMap<String, List<GroupMember>>();
        ask(cpg::groups)
                .forEach((name, processes) -> groups.put(
                        name, processes.stream().map(LocalProcess::member).toList()));
        return groups;
    }

    @Override
    public Optional<ClientMembership> join(String group, int pid, ClientListener listener) {
        var process = new ClientProcess(host, cpg, group, pid, listener);
        try {
            return ask(process::join) ? Optional.of(process) : Optional.empty();
        } catch (RuntimeException e) {
            process.close(); // the join may still run
            throw e;
        }
    }

    @Override
    public Runnable watch(Consumer<RingChange> listener) {
        host.execute(() -> {
            listeners.add(listener);
            if (current != null) {
                listener.accept(current);
            }
        });
        return () -> host.await(() -> listeners.remove(listener));
    }

    private <T> T ask(Supplier<T> question) {
        var result = new CompletableFuture<T>();
        host.execute(() -> result.complete(question.get()));
        return result.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Notes the members that come from the previous ring. Several rings can form before one synchronizes. */
    void transitional(List<Integer> members) {
        stayed.retainAll(members);
    }

    void synchronised(RingId ring, List<Integer> members) {
        var before = current == null ? List.<Integer>of() : current.members();
        var change = new RingChange(ring, members, withoutStayed(members), withoutStayed(before));
        current = change;
        stayed.addAll(members);
        listeners.forEach(listener -> listener.accept(change));
    }

    private List<Integer> withoutStayed(List<Integer> nodes) {
        return nodes.stream().filter(node -> !stayed.contains(node)).toList();
    }
}
