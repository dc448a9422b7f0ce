package org.quorate.storage.drbd;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.storage.DrbdStatus;
import org.quorate.storage.drbd.core.Names;
import org.quorate.storage.drbd.core.RefusedException;

/** The arguments of {@code drbd:resolve}. */
record ResolveRequest(String resource, String keep, boolean confirmed) {
    static final String USAGE = "RESOURCE --keep NODE [--yes]";

    static ResolveRequest parse(List<String> arguments) throws RefusedException {
        String resource = null;
        String keep = null;
        boolean confirmed = false;
        for (var words = arguments.iterator(); words.hasNext(); ) {
            var word = words.next();
            if (word.equals("--yes")) {
                confirmed = true;
            } else if (word.equals("--keep") && keep == null && words.hasNext()) {
                keep = words.next();
            } else if (word.startsWith("--keep=") && keep == null) {
                keep = word.substring("--keep=".length());
            } else if (resource == null && Names.isResource(word)) {
                resource = word;
            } else {
                throw usage("unexpected argument '" + word + "'");
            }
        }
        if (resource == null || keep == null) {
            throw usage(resource == null ? "the resource is missing" : "--keep NODE is missing");
        }
        return new ResolveRequest(resource, keep, confirmed);
    }

    private static RefusedException usage(String problem) {
        return new RefusedException(problem + "; usage: drbd:resolve " + USAGE);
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
                    "no online node has the DRBD resource " + resource + "; see drbd:status" + errors);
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
