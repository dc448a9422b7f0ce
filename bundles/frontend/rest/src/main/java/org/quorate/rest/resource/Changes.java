package org.quorate.rest.resource;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.osgi.service.component.annotations.Component;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.Prompt;
import org.quorate.tree.TreeListener;

/** Hears what changes, and keeps it for each client until that has read it. Needs no other service, as others tell it while they start. */
@Component(
        service = {Changes.class, QuorumListener.class, TreeListener.class},
        property = Prompt.PROPERTY + ":Boolean=true")
public final class Changes implements QuorumListener, TreeListener {
    private static final int MOST_WAITING = 1000;

    /** Anything may have changed. */
    static final Change ALL = new Change("all", _ -> Optional.of(JsonValue.EMPTY_JSON_OBJECT));

    private final Set<BlockingQueue<Change>> clients = ConcurrentHashMap.newKeySet();

    /**
     * One of them.
     *
     * @param data found out when it is read; empty if it is over already
     */
    record Change(String name, Function<ClusterTree, Optional<JsonObject>> data) {}

    /** What a new client is to read from now on; first all. Who is too slow for a thousand changes is told that, too. */
    BlockingQueue<Change> listen() {
        var waiting = new ArrayBlockingQueue<Change>(MOST_WAITING);
        waiting.add(ALL);
        clients.add(waiting);
        return waiting;
    }

    void forget(BlockingQueue<Change> client) {
        clients.remove(client);
    }

    int clients() {
        return clients.size();
    }

    private void tell(Change change) {
        for (var client : clients) {
            if (!client.offer(change)) {
                client.clear();
                client.offer(ALL);
            }
        }
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        tell(new Change(
                "quorum",
                _ -> Optional.of(Json.createObjectBuilder()
                        .add("quorate", status.quorate() ? 1 : 0)
                        .add("present", status.totalVotes())
                        .add("required", status.quorum())
                        .build())));
    }

    @Override
    public void changed(long inode) {
        tell(new Change("file", tree -> tree.path(inode).map(Changes::file)));
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        tell(new Change(
                "file",
                tree -> tree.path(parentInode).map(parent -> file(parent.isEmpty() ? name : parent + "/" + name))));
    }

    @Override
    public void allChanged() {
        tell(ALL);
    }

    static JsonObject file(String path) {
        return Json.createObjectBuilder().add("path", path).build();
    }
}
