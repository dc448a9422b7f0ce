package org.quorate.config.readdress;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.config.readdress.AddressEdit.Move;
import org.quorate.support.HostsFile;

/**
 * A hosts file with the new management addresses.
 *
 * @param changes one line for each changed host
 */
record HostsEdit(HostsFile next, List<String> changes, List<Move> moves) {
    /**
     * Moves the existing entries of the nodes. Only this machine's own name gets a new entry.
     *
     * @param addresses by node name
     * @param own this machine's host name and its new address, if that needs an entry
     */
    static HostsEdit of(
            HostsFile present, SortedMap<String, InetAddress> addresses, Optional<Map.Entry<String, InetAddress>> own) {
        var edit = new HostsEdit(present, List.of(), List.of());
        if (own.isPresent()) {
            var host = own.get().getKey();
            edit = edit.then(
                    present.withAddress(host, own.get().getValue()),
                    host,
                    own.get().getValue());
        }
        for (var node : addresses.entrySet()) {
            var host = node.getKey().split("\\.", 2)[0];
            edit = edit.then(edit.next.withMoved(host, node.getValue()), host, node.getValue());
        }
        return edit;
    }

    private HostsEdit then(HostsFile edited, String host, InetAddress address) {
        if (edited.equals(next)) {
            return this;
        }
        var old = next.replacedBy(host, address).filter(from -> !from.equals(address));
        var allChanges = new ArrayList<>(changes);
        allChanges.add(
                host + ": " + old.map(from -> from.getHostAddress() + " -> ").orElse("") + address.getHostAddress());
        var allMoves = new ArrayList<>(moves);
        old.ifPresent(from -> allMoves.add(new Move("the management address of " + host, from, address)));
        return new HostsEdit(edited, allChanges, allMoves);
    }
}
