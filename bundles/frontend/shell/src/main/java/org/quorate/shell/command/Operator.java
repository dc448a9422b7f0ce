package org.quorate.shell.command;

/** The person or script that uses a session. Every session of the node has one in the variable {@link #VARIABLE}. */
public interface Operator {
    /** The name of the session variable. */
    String VARIABLE = ".quorate.operator";

    /** Writes a line to standard error at once. */
    void warn(String line);

    /** Asks a question at a terminal and returns whether the answer is yes. Returns true without a terminal. */
    boolean confirm(String question);
}
