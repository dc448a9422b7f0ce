package org.quorate.firewall.service;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.firewall.rules.Compiler;
import org.quorate.firewall.rules.Compiler.GuestTable;

/** Loads the table of the guests, in a transaction of its own so that a failure does not affect the host's table. Not thread safe. */
final class GuestLoader {
    private final Kernel kernel;
    private GuestTable loaded = GuestTable.NONE;
    private @Nullable Inputs current;
    private boolean known;

    GuestLoader(Kernel kernel) {
        this.kernel = kernel;
    }

    /** Returns whether the kernel's rules have changed. If this fails, they have not. */
    boolean load(Inputs inputs) throws IOException, InterruptedException {
        if (inputs.keepGuests() || inputs.equals(current)) {
            return false;
        }
        var table = new Compiler(inputs.site(), inputs.files().cluster()).guests(inputs.guests(), inputs.ports());
        boolean changed = !table.equals(loaded);
        if (!table.filtered().isEmpty() && !kernel.filtersBridges()) {
            throw new IOException("the kernel cannot filter the guests " + table.filtered()
                    + ": it needs the modules nf_conntrack_bridge and nft_meta_bridge");
        }
        if (changed || !known) {
            replace(table);
        }
        current = inputs;
        return changed;
    }

    /** Names the family {@code bridge} only if it is in use, because a kernel may lack it. */
    void replace(GuestTable table) throws IOException, InterruptedException {
        if (!table.table().isEmpty() || kernel.tables().contains(Compiler.GUEST_TABLE)) {
            kernel.load(Compiler.delete(Compiler.GUEST_TABLE) + table.table());
        }
        loaded = table;
        current = null;
        known = true;
    }

    /** Makes the next load replace the table. */
    void invalidate() {
        current = null;
        known = false;
    }

    /** Returns whether another program has deleted the table, and forgets it then. */
    boolean noticeDeletion(Set<String> tables) {
        if (filtered().isEmpty() || tables.contains(Compiler.GUEST_TABLE)) {
            return false;
        }
        loaded = GuestTable.NONE;
        invalidate();
        return true;
    }

    List<Long> filtered() {
        return loaded.filtered();
    }

    /** Returns whether the kernel has the rules of a guest for these inputs. */
    boolean filters(long guest, Inputs inputs) {
        return inputs.equals(current) && filtered().contains(guest);
    }
}
