package org.quorate.storage.drbd;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.status.ClusterStatus;
import org.quorate.storage.drbd.core.Copy;

/** Shares the state of each node's resources as a status value. */
record Reports(ClusterStatus status) {
    private static final String KEY = "drbd/1";

    /**
     * The reports of the online nodes.
     *
     * @param resources the copies by resource and node
     * @param errors one message for each node without a usable report
     */
    record View(SortedMap<String, SortedMap<String, Copy>> resources, List<String> errors) {}

    /** Returns the value for a node's resources, or for the reason why they cannot be read. */
    static byte[] encode(List<Copy> copies, String error) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeUTF(error);
            for (var copy : copies) {
                Codec.writeCopy(out, copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.size() > ClusterStatus.MAX_VALUE_BYTES
                ? encode(List.of(), "the state of " + copies.size() + " resources exceeds the size of a status value")
                : bytes.toByteArray();
    }

    void publish(byte[] value) {
        status.put(KEY, value);
    }

    View read() {
        var view = new View(new TreeMap<>(), new ArrayList<>());
        for (var node : status.nodes()) {
            if (node.online()) {
                status.value(node.nodeId(), KEY).ifPresent(value -> add(view, node.name(), value));
            }
        }
        return view;
    }

    private static void add(View view, String node, byte[] value) {
        String error;
        try (var in = new DataInputStream(new ByteArrayInputStream(value))) {
            error = in.readUTF();
            while (in.available() > 0) {
                var copy = Codec.readCopy(in);
                view.resources()
                        .computeIfAbsent(copy.resource(), _ -> new TreeMap<>())
                        .put(node, copy);
            }
        } catch (IOException _) {
            error = "its report is malformed";
        }
        if (!error.isEmpty()) {
            view.errors().add("cannot read the state of DRBD on " + node + ": " + error);
        }
    }
}
