package org.quorate.storage.drbd;

import java.util.stream.Collectors;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;
import org.quorate.storage.DrbdStatus;
import org.quorate.storage.drbd.core.Names;
import org.quorate.storage.drbd.core.RefusedException;

/** The arguments of {@code drbd:resolve}. */
public record ResolveRequest(
        @Field("DRBD resource") String resource,
        @Field("node whose data is kept") String keep,
        @Name("yes") @Field("do not ask for confirmation") boolean confirmed) {
    /** Refuses a name that drbdadm would not read as one resource. */
    public ResolveRequest {
        if (!Names.isResource(resource)) {
            throw OperationException.invalid("resource", "must be the name of one DRBD resource");
        }
    }

    /** Returns the other node that has the resource. */
    String victim(DrbdStatus status) throws RefusedException {
        var nodes = status.resources().stream()
                .filter(found -> found.name().equals(resource))
                .flatMap(found -> found.copies().stream())
                .map(DrbdStatus.NodeCopy::node)
                .toList();
        var errors = status.errors().stream().map(error -> "\n" + error).collect(Collectors.joining());
        if (nodes.isEmpty()) {
            throw new RefusedException(
                    "no online node has the DRBD resource " + resource + "; see 'quorate drbd status'" + errors);
        }
        var found = "DRBD resource " + resource + " is on " + String.join(" and ", nodes);
        if (nodes.size() > 2) {
            throw new RefusedException(found + "; resolve a resource with more than two nodes manually with drbdadm");
        }
        if (nodes.size() == 1) {
            throw new RefusedException(found + " only; its peer must be online in this cluster too" + errors);
        }
        if (!nodes.contains(keep)) {
            throw new RefusedException(found + ", not on '" + keep + "'; give one of them with --keep");
        }
        return nodes.getFirst().equals(keep) ? nodes.getLast() : nodes.getFirst();
    }
}
