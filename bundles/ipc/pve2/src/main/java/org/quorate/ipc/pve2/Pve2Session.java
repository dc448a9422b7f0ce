package org.quorate.ipc.pve2;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ipc.IpcClient;
import org.quorate.ipc.IpcSession;
import org.quorate.ipc.Messages;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestIndex;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.status.json.StatusJson;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** The operations of {@code pve2} for one client. None of them needs quorum. */
final class Pve2Session implements IpcSession {
    private static final int VERSIONS = 1;
    private static final int MEMBERS = 2;
    private static final int GUESTS = 3;
    private static final int SET_STATUS = 4;
    private static final int GET_STATUS = 5;
    private static final int READ_FILE = 6;
    private static final int WRITE_LOG = 7;
    private static final int READ_LOG = 8;
    private static final int MEASUREMENTS = 10;
    private static final int GUEST_PROPERTY = 11;
    private static final int VERIFY_TOKEN = 12;
    private static final int GUEST_PROPERTIES = 13;

    private static final int DEFAULT_LOG_ENTRIES = 50;
    private static final int LOWEST_PRIORITY = 7;
    private static final Pattern PRIVATE = Pattern.compile("(nodes/[^/]+/)?priv(/.*)?", Pattern.DOTALL);
    private static final byte[] NOTHING = {};

    /** What the operations use. */
    record Services(NodeIdentity node, ClusterTree tree, ClusterStatus status, ClusterLog log) {}

    private final IpcClient client;
    private final Services services;
    private final boolean readOnly;

    // Proxmox VE's daemons repeat the same query of all guests.
    private @Nullable Query lastQuery;
    private byte[] lastReply = NOTHING;

    private record Query(GuestIndex guests, long guest, Set<String> names) {}

    Pve2Session(IpcClient client, Services services, boolean readOnly) {
        this.client = client;
        this.services = services;
        this.readOnly = readOnly;
    }

    @Override
    public boolean handle(int id, ByteBuffer request) {
        var result = NOTHING;
        int errno = 0;
        try {
            result = perform(id, new Body(request));
        } catch (Refusal e) {
            errno = e.errno();
        } catch (TreeException e) {
            errno = e.error() == TreeError.ENOTDIR ? Refusal.ENOENT : e.error().errno();
        }
        if (result.length > Messages.MAX_BYTES - Messages.HEADER_BYTES) {
            client.warn("the reply to operation " + id + " has " + result.length
                    + " bytes, more than the client's buffer; read the file from the mount");
            result = NOTHING;
            errno = Refusal.ENOBUFS;
        }
        client.reply(Messages.create(id, Messages.HEADER_BYTES + result.length, -errno)
                .put(result));
        return true;
    }

    private byte[] perform(int id, Body body) throws Refusal, TreeException {
        if (readOnly && (id == SET_STATUS || id == WRITE_LOG)) {
            throw new Refusal(Refusal.EPERM);
        }
        return switch (id) {
            case VERSIONS -> generated(".version", body);
            case MEMBERS -> generated(".members", body);
            case GUESTS -> generated(".vmlist", body);
            case MEASUREMENTS -> generated(".rrd", body);
            case SET_STATUS -> setStatus(body);
            case GET_STATUS -> status(body.name(), body.name());
            case READ_FILE -> file(body.text());
            case WRITE_LOG -> writeLog(body);
            case READ_LOG -> readLog(body);
            case GUEST_PROPERTY -> properties(body.u32(), 1, body);
            case GUEST_PROPERTIES -> properties(body.u32(), body.u8(), body);
            case VERIFY_TOKEN -> verifyToken(body);
            default -> throw new Refusal(Refusal.ECHRNG);
        };
    }

    private byte[] generated(String name, Body body) throws Refusal, TreeException {
        body.end();
        return services.tree().content(name);
    }

    private byte[] setStatus(Body body) throws Refusal {
        var key = body.name();
        if (body.remaining() > ClusterStatus.MAX_VALUE_BYTES) {
            throw new Refusal(Refusal.EFBIG);
        }
        Refusal.require(!key.isEmpty() && key.getBytes(UTF_8).length <= ClusterStatus.MAX_KEY_BYTES);
        services.status().put(key, body.bytes(body.remaining()));
        return NOTHING;
    }

    private byte[] status(String key, String name) throws Refusal {
        var wanted = name.isEmpty() ? services.node().name() : name;
        return services.status().nodes().stream()
                .filter(node -> node.name().equals(wanted))
                .findFirst()
                .flatMap(node -> services.status().value(node.nodeId(), key))
                .orElseThrow(() -> new Refusal(Refusal.ENOENT));
    }

    /** Returns only replicated files, and only by their own path, so that no other spelling reaches a private one. */
    private byte[] file(String requested) throws Refusal, TreeException {
        var path =
                Stream.of(requested.split("/")).filter(part -> !part.isEmpty()).collect(Collectors.joining("/"));
        if (readOnly && PRIVATE.matcher(path).matches()) {
            throw new Refusal(Refusal.EPERM);
        }
        var tree = services.tree();
        var entry = tree.entry(path);
        if (entry.kind() != TreeEntry.Kind.FILE
                || entry.inode() < 0
                || !tree.path(entry.inode()).orElse(path).equals(path)) {
            throw new Refusal(Refusal.ENOENT);
        }
        return tree.content(path);
    }

    private byte[] writeLog(Body body) throws Refusal {
        int priority = body.u8();
        int userBytes = body.u8();
        int tagBytes = body.u8();
        var user = sizedText(body, userBytes);
        var tag = sizedText(body, tagBytes);
        Refusal.require(priority <= LOWEST_PRIORITY);
        services.log().log(priority, user, tag, client.credentials().pid(), body.text());
        return NOTHING;
    }

    private static String sizedText(Body body, int bytes) throws Refusal {
        int before = body.remaining();
        var text = body.text();
        Refusal.require(before - body.remaining() == bytes);
        return text;
    }

    private byte[] readLog(Body body) throws Refusal {
        long maximum = body.u32();
        body.bytes(3 * Integer.BYTES);
        var user = Optional.of(body.text()).filter(name -> !name.isEmpty());
        int count = maximum == 0 ? DEFAULT_LOG_ENTRIES : (int) Math.min(maximum, Integer.MAX_VALUE);
        return StatusJson.log(services.log().newest(count, user)).getBytes(UTF_8);
    }

    private byte[] properties(long guest, int count, Body body) throws Refusal {
        Refusal.require(count > 0);
        var names = new LinkedHashSet<String>();
        for (int i = 0; i < count; i++) {
            var name = body.text();
            Refusal.require(!name.isEmpty() && name.charAt(0) >= 'a' && name.charAt(0) <= 'z');
            names.add(name);
        }
        body.end();
        var query = new Query(ClusterView.of(services.tree()).guests(), guest, names);
        if (!query.equals(lastQuery)) {
            lastReply = GuestProperties.read(query.guests(), guest, names).getBytes(UTF_8);
            lastQuery = query;
        }
        return lastReply;
    }

    /** Compares in constant time, because a client that cannot read the file may ask. */
    private byte[] verifyToken(Body body) throws Refusal, TreeException {
        var token = body.text();
        body.end();
        Refusal.require(!token.isEmpty() && !token.contains("\n"));
        var wanted = token.getBytes(UTF_8);
        var lines = new String(services.tree().content("priv/token.cfg"), UTF_8)
                .replaceFirst("^\uFEFF", "")
                .lines();
        if (lines.noneMatch(line -> !line.startsWith("#") && MessageDigest.isEqual(wanted, line.getBytes(UTF_8)))) {
            throw new Refusal(Refusal.ENOENT);
        }
        return NOTHING;
    }
}
