package org.quorate.fence.config;

import java.util.List;

/** Something in the file cannot be used; the message says where and what. */
public final class FenceConfigException extends Exception {
    private static final long serialVersionUID = 1;

    private final String[] problems;

    FenceConfigException(String... problems) {
        super(String.join("; ", problems));
        this.problems = problems.clone();
    }

    /** Returns the parts of the message, one for each invalid line. */
    public List<String> problems() {
        return List.of(problems);
    }
}
