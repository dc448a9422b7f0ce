package org.quorate.tasks;

import java.util.Optional;

/**
 * The state of a task on this node.
 *
 * @param upid the ID of the task
 * @param end the exit time in seconds since 1970; empty while the task runs
 * @param exitStatus {@code OK} or an error message; empty while the task runs
 */
public record Task(Upid upid, Optional<Long> end, String exitStatus) {}
