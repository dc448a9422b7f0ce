package org.quorate.shell.audit;

import java.util.List;
import java.util.Optional;

/** A command whose options decide whether it changes state. */
public interface OptionDependentAudit {
    /** Returns the arguments to record, without secrets, or empty if this call changes nothing. */
    Optional<List<String>> auditedArguments(List<String> arguments);
}
