package org.quorate.quorum.disk.sbd.fence;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.config.FormerNames;
import org.quorate.quorum.disk.sbd.reader.Identity;
import org.quorate.quorum.disk.sbd.reader.Peers.Peer;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus;
import org.quorate.quorum.disk.sbd.reader.SbdNode;

/** Gives a {@link Sender} the view of the running node. */
public record NodeView(SbdNode node) implements Sender.Host {
    @Override
    public Identity identity() throws IOException {
        return node.identity();
    }

    @Override
    public Peer peer(String name) throws IOException {
        return node.peer(name);
    }

    @Override
    public FormerNames formerNames() {
        return node.formerNames();
    }

    @Override
    public Optional<ReaderStatus> reader() {
        return node.status();
    }

    @Override
    public OptionalLong ringExcluding(String name) {
        return node.ringExcluding(name);
    }
}
