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

/** Queues quorum and file changes for each event client. References no service, because other services notify it while they start. */
@Component(
        service = {EventQueues.class, QuorumListener.class, TreeListener.class},
        property = Prompt.PROPERTY + ":Boolean=true")
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
public final class EventQueues implements QuorumListener, TreeListener {
    private static final int QUEUE_CAPACITY = 1000;

    /** Anything may have changed. */
    static final Change ALL = new Change("all", _ -> Optional.of(JsonValue.EMPTY_JSON_OBJECT));

    private final Set<BlockingQueue<Change>> clients = ConcurrentHashMap.newKeySet();

    /**
     * An event.
     *
     * @param data computed when the event is read; empty if the file no longer exists
     */
    record Change(String name, Function<ClusterTree, Optional<JsonObject>> data) {}

    /** Creates the queue of a new client, starting with {@link #ALL}. A queue that overflows is reset to that event. */
    BlockingQueue<Change> listen() {
        var waiting = new ArrayBlockingQueue<Change>(QUEUE_CAPACITY);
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

    private void publish(Change change) {
        for (var client : clients) {
            if (!client.offer(change)) {
                client.clear();
                client.offer(ALL);
            }
        }
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        publish(new Change(
                "quorum",
                _ -> Optional.of(Json.createObjectBuilder()
                        .add("quorate", status.quorate() ? 1 : 0)
                        .add("present", status.totalVotes())
                        .add("required", status.quorum())
                        .build())));
    }

    @Override
    public void changed(long inode) {
        publish(new Change("file", tree -> tree.path(inode).map(EventQueues::file)));
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        publish(new Change(
                "file",
                tree -> tree.path(parentInode).map(parent -> file(parent.isEmpty() ? name : parent + "/" + name))));
    }

    @Override
    public void allChanged() {
        publish(ALL);
    }

    static JsonObject file(String path) {
        return Json.createObjectBuilder().add("path", path).build();
    }
}
