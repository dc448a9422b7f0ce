package org.quorate.operations;

import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.AuditLog;
import org.quorate.spi.command.Table;

/** Writes the audit records of the front ends. Without an {@link AuditLog}, changes go to the log of this node. Thread safe. */
@Component(service = AuditTrail.class)
public final class AuditTrail {
    private static final System.Logger LOG = System.getLogger(AuditTrail.class.getName());

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable AuditLog log;

    /** Records a change or an attempted change. */
    public void completed(String program, String user, String action, String outcome) {
        var current = log;
        if (current != null) {
            current.completed(program, user, action, outcome);
        } else {
            LOG.log(System.Logger.Level.INFO, "audit: {0}: {1}: {2}", user, Table.printable(action), outcome);
        }
    }

    void read(String program, String user, String what) {
        var current = log;
        if (current != null) {
            current.read(program, user, what);
        }
    }
}
