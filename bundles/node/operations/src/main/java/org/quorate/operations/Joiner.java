package org.quorate.operations;

import org.quorate.access.AccessRefusedException;
import org.quorate.access.Caller;
import org.quorate.access.JoinTokens;
import org.quorate.spi.operation.OperationException;

/** A machine that presents a join token for one node. It has no privileges. */
public record Joiner(JoinTokens tokens, String token, String node) implements Caller {

    /** Records a step in the token, or refuses the request if another request was faster or the record cannot be written. */
    public void use(JoinTokens.Step step) throws InterruptedException {
        try {
            tokens.use(token, node, step);
        } catch (AccessRefusedException e) {
            throw new OperationException(OperationException.Kind.UNAUTHENTICATED, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String getName() {
        return "joining " + node;
    }

    @Override
    public boolean isRoot() {
        return false;
    }

    @Override
    public boolean may(String privilege, String path) {
        return false;
    }

    @Override
    public String toString() {
        return getName();
    }
}
