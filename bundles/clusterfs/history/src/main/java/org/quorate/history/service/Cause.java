package org.quorate.history.service;

import java.sql.SQLException;

/** Why there was a step. The order is that of the numbers in the file. */
enum Cause {
    /** One change of the tree. */
    MADE(""),
    /** The tree of other nodes took the place of this one. */
    TAKEN_OVER("synchronized from other nodes"),
    /** There was no history before. */
    BEGUN("start of history"),
    /** The tree is not what it was when the history was written last. */
    FOUND("changed while history was not recorded"),
    /** Changes came faster than they could be written. */
    SEVERAL("several consecutive changes");

    private final String reason;

    Cause(String reason) {
        this.reason = reason;
    }

    static Cause of(int number) throws SQLException {
        if (number < 0 || number >= values().length) {
            throw Sql.damaged("a step has the unknown cause " + number);
        }
        return values()[number];
    }

    /** In words; empty if there is nothing to say. */
    String reason() {
        return reason;
    }
}
