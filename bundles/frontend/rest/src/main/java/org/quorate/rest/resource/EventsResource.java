package org.quorate.rest.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.tree.ClusterTree;

/**
 * {@code /cluster/events}: what changes, as server-sent events. {@code quorum} has the count of votes, {@code file} the path of what
 * changed; {@code all} says that anything may have changed, as after a merge, or because the client was too slow. They say that there is
 * something to read, not what it was.
 */
@Component(service = EventsResource.class)
@JakartarsResource
@Path("cluster/events")
public final class EventsResource {
    private static final System.Logger LOG = System.getLogger(EventsResource.class.getName());
    private static final String AUDIT = "Sys.Audit";
    private static final Pattern PRIVATE = Pattern.compile("((?:nodes/[^/]+/)?priv)/");
    private static final int MOST_CLIENTS = 200;
    private static final int TOO_MANY = 503;

    /** Something is sent at least so often, so that whoever is gone is noticed. */
    private static final int SILENCE_SECONDS = 10;

    /** The server keeps the first 8 KiB of an answer back until they are full. */
    private static final byte[] FIRST = (":" + " ".repeat(8192) + "\n\n").getBytes(UTF_8);

    private static final byte[] NOTHING_NEW = ":\n\n".getBytes(UTF_8);

    private final EventQueues changes;
    private final ClusterTree tree;
    private final AccessControl access;
    private volatile boolean ended;

    /** Tells what is heard, with the paths of the tree. */
    @Activate
    public EventsResource(
            @Reference EventQueues changes, @Reference ClusterTree tree, @Reference AccessControl access) {
        this.access = access;
        this.changes = changes;
        this.tree = tree;
    }

    @Deactivate
    void close() {
        ended = true;
        changes.allChanged(); // wakes whoever waits
    }

    /**
     * Streams until the client disconnects, loses its account or privilege, or this node stops. The stream has its own
     * thread: the whiteboard waits for all request threads before it adds or removes a resource, and blocks new requests meanwhile.
     */
    @GET
    @Produces("text/event-stream")
    @Allowed(AUDIT)
    public void events(@Context SecurityContext context, @Suspended AsyncResponse response) {
        if (changes.clients() >= MOST_CLIENTS) {
            throw new ApiException(
                    TOO_MANY, MOST_CLIENTS + " clients are already connected to the event stream; try again later");
        }
        var caller = (Caller) context.getUserPrincipal();
        StreamingOutput stream = out -> send(out, caller);
        Thread.startVirtualThread(() -> resume(response, stream));
    }

    private static void resume(AsyncResponse response, StreamingOutput stream) {
        try {
            response.resume(stream);
        } catch (RuntimeException e) {
            // Jersey cannot clean up after a stream that has outlived its application.
            LOG.log(System.Logger.Level.DEBUG, "an event stream has ended", e);
        }
    }

    private void send(OutputStream out, Caller caller) {
        var waiting = changes.listen();
        try {
            out.write(FIRST);
            out.flush();
            while (!ended) {
                var change = waiting.poll(SILENCE_SECONDS, TimeUnit.SECONDS);
                var current = access.revalidate(caller);
                if (!current.may(AUDIT, "/")) {
                    return;
                }
                out.write(change == null ? NOTHING_NEW : text(change, current));
                out.flush();
            }
        } catch (AccessRefusedException _) {
            // the stream ends; the client learns the reason when it reconnects
        } catch (IOException _) {
            // the client has disconnected
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            changes.forget(waiting);
        }
    }

    private byte[] text(EventQueues.Change change, Caller caller) {
        return change.data()
                .apply(tree)
                .map(data -> visible(data, caller))
                .map(data -> ("event: " + change.name() + "\ndata: " + data + "\n\n").getBytes(UTF_8))
                .orElse(NOTHING_NEW);
    }

    /** Hides the names below {@code priv} and {@code nodes/NODE/priv} from callers that cannot list these directories. */
    private static JsonObject visible(JsonObject data, Caller caller) {
        var inPrivate = PRIVATE.matcher(data.getString("path", ""));
        return inPrivate.lookingAt() && !caller.isRootEquivalent() ? EventQueues.file(inPrivate.group(1)) : data;
    }
}
