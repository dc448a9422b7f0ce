package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Map;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.ipc.IpcClient;
import org.quorate.ring.RingStatus;

/** A client of {@code cfg}. */
final class CfgSession extends CorosyncSession {
    private static final System.Logger LOG = System.getLogger(CfgSession.class.getName());

    private static final int LINKS = 0;
    private static final int OBSOLETE = 1;
    private static final int KILL = 2;
    private static final int SHUT_DOWN = 3;
    private static final int ANSWER = 4;
    private static final int ADDRESSES = 5;
    private static final int OWN_NODE = 6;
    private static final int RELOAD = 7;
    private static final int REOPEN_LOGS = 8;
    private static final int NODE_STATUS = 9;
    private static final int TRACK = 10;
    private static final int STOP_TRACKING = 11;

    private static final Map<Integer, Integer> SIZES = Map.ofEntries(
            Map.entry(LINKS, 16),
            Map.entry(OBSOLETE, 16),
            Map.entry(KILL, 288),
            Map.entry(SHUT_DOWN, 24),
            Map.entry(ANSWER, 24),
            Map.entry(ADDRESSES, 24),
            Map.entry(OWN_NODE, 16),
            Map.entry(RELOAD, 16),
            Map.entry(REOPEN_LOGS, 16),
            Map.entry(NODE_STATUS, 32),
            Map.entry(TRACK, 16),
            Map.entry(STOP_TRACKING, 16));

    private static final int REGARDLESS = 1;
    private static final int IMMEDIATE = 2;
    private static final int MAX_REASON_BYTES = 256;

    /** The node that the requests act on. */
    interface Node {
        RingStatus ring();

        ClusterConfig cluster();

        ClusterMembers members();

        /** Returns false if the node is not a member. */
        boolean kill(int nodeId, String reason);

        /** Asks all members to reload, and waits a few seconds at most for this one. Throws if this node's file is invalid. */
        void reload() throws ConfigurationException, InterruptedException;

        /** Begins to stop this node, or below Proxmox VE only its ring. */
        void stop();
    }

    private final Node node;
    private final ShutdownVote vote;

    CfgSession(IpcClient client, Node node, ShutdownVote vote) {
        super(client, SIZES);
        this.node = node;
        this.vote = vote;
    }

    @Override
    boolean serve(int id, ByteBuffer request) throws InterruptedException {
        if (id == SHUT_DOWN) {
            return shutDown(request.getInt(16));
        }
        return reply(
                switch (id) {
                    case LINKS -> LinkReplies.summary(node.ring());
                    case KILL -> kill(request).message(8);
                    case ANSWER -> vote.answer(client, request.getInt(16) != 0).message(13);
                    case ADDRESSES -> LinkReplies.addresses(node.members(), request.getInt(16));
                    case OWN_NODE ->
                        Status.OK.message(12, 32).putInt(node.members().localNodeId());
                    case RELOAD -> reload().message(14);
                    case REOPEN_LOGS -> Status.OK.message(15); // the node reopens a file that was moved by itself
                    case NODE_STATUS ->
                        LinkReplies.nodeStatus(
                                node.ring(),
                                node.cluster().totem().netMtuBytes(),
                                request.getInt(16),
                                request.getInt(24));
                    case TRACK -> {
                        vote.track(client);
                        yield Status.OK.message(2);
                    }
                    case STOP_TRACKING -> {
                        close();
                        yield Status.OK.message(3);
                    }
                    default -> Status.NOT_SUPPORTED.message(1);
                });
    }

    private Status kill(ByteBuffer request) {
        int length = Math.min(Short.toUnsignedInt(request.getShort(24)), MAX_REASON_BYTES);
        var reason = UTF_8.decode(request.slice(26, length))
                .toString()
                .split("\0", -1)[0]
                .replaceAll("\\p{Cntrl}", "?");
        if (!node.kill(request.getInt(16), reason)) {
            return Status.NOT_EXIST;
        }
        LOG.log(
                Level.INFO,
                "ipc cfg: {0} has asked node {1} to exit",
                client.credentials(),
                Integer.toUnsignedString(request.getInt(16)));
        return Status.OK;
    }

    private boolean shutDown(int mode) throws InterruptedException {
        if (mode < 0 || mode > IMMEDIATE) {
            return reply(Status.INVALID_PARAM.message(9));
        }
        var status = mode == IMMEDIATE ? Status.OK : vote.ask(client, mode);
        if (status == Status.OK || (status == Status.BUSY && mode == REGARDLESS)) {
            LOG.log(Level.INFO, "ipc cfg: {0} stops this node", client.credentials());
            reply(Status.OK.message(9));
            node.stop();
            return true;
        }
        return reply(status.message(9));
    }

    private Status reload() throws InterruptedException {
        try {
            node.reload();
            return Status.OK;
        } catch (ConfigurationException e) {
            e.problems().forEach(problem -> client.warn("corosync.conf was not reloaded: " + problem));
            return Status.INVALID_PARAM;
        }
    }

    @Override
    public void close() {
        vote.untrack(client);
    }
}
