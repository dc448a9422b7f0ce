package org.quorate.fence.command;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.quorate.fence.FenceAdministration;
import org.quorate.fence.FenceChange;
import org.quorate.fence.Fencing;
import org.quorate.node.demand.Demands;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;

/** The base of the fencing operations. It looks the services up for each call, so that the commands stay registered while those restart. */
abstract class FenceProvider {
    static final String AUDIT = "Sys.Audit";
    static final String MODIFY = "Sys.Modify";

    /** The configuration decides what runs as root on the nodes, and where stored passwords are sent. */
    static final String ROOT_EQUIVALENT = "Permissions.Modify";

    private final Demands demands;

    FenceProvider(Demands demands) {
        this.demands = demands;
    }

    final Fencing fencing() {
        return demands.find(Fencing.class).orElseThrow(() -> OperationException.unavailable("fencing"));
    }

    final FenceAdministration administration() {
        return demands.find(FenceAdministration.class).orElseThrow(() -> OperationException.unavailable("fencing"));
    }

    /** Reads the standard input of a command. */
    static String input(OperationContext context, int maxBytes) throws IOException {
        var bytes = context.input().readNBytes(maxBytes + 1);
        if (bytes.length == 0 || bytes.length > maxBytes) {
            throw new OperationException(
                    OperationException.Kind.INVALID, "standard input must have 1 to " + maxBytes + " bytes");
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException _) {
            throw new OperationException(OperationException.Kind.INVALID, "standard input must be UTF-8 text");
        }
    }

    /** The view of a staged change in the routes. */
    static FenceReplies.Change change(FenceChange result) {
        return FenceReplies.of(result);
    }
}
