package org.quorate.launcher;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.logging.Logger;

/** The file descriptor store of the node's unit; see {@code FDSTORE} in sd_notify(3). Used by one thread at a time. */
final class SystemdStore implements DescriptorStore {
    /** The value of {@code LISTEN_FDNAMES}, which {@code bin/quorate} removes from the environment. */
    private static final String NAMES = "quorate.listen.names";

    private static final int FIRST_DESCRIPTOR = 3;

    private final String socket;
    private final Map<String, Integer> inherited = new HashMap<>();

    SystemdStore(String socket, String names) {
        this.socket = socket;
        var each = names.split(":", -1);
        for (int i = 0; i < each.length; i++) {
            inherited.put(each[i], FIRST_DESCRIPTOR + i);
        }
    }

    /** Returns empty unless systemd runs this node. */
    static Optional<DescriptorStore> find() {
        return Optional.of(System.getProperty(SystemdNotifier.SOCKET, ""))
                .filter(socket -> !socket.isEmpty())
                .map(socket -> new SystemdStore(socket, System.getProperty(NAMES, "")));
    }

    @Override
    public OptionalInt inherited(String name) {
        var descriptor = inherited.remove(name);
        if (descriptor == null) {
            return OptionalInt.empty();
        }
        UnixSockets.closeOnExec(descriptor);
        return OptionalInt.of(descriptor);
    }

    @Override
    public void put(String name, int descriptor) {
        send("FDSTORE=1\nFDNAME=" + name, OptionalInt.of(descriptor));
    }

    @Override
    public void remove(String name) {
        send("FDSTOREREMOVE=1\nFDNAME=" + name, OptionalInt.empty());
    }

    private void send(String text, OptionalInt descriptor) {
        try {
            UnixSockets.send(socket, text, descriptor);
        } catch (IOException e) {
            Logger.getLogger(SystemdStore.class.getName())
                    .warning("cannot use systemd's descriptor store at " + socket + ": " + e.getMessage()
                            + "; clients may fail during the next restart");
        }
    }
}
