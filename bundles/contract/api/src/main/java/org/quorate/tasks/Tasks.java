package org.quorate.tasks;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/**
 * Starts and lists tasks. A task is a long operation with a log. The node keeps the running tasks and the last 100 others, and
 * publishes the newest 25. This service is thread safe, and its methods may block on the disk.
 */
@ProviderType
public interface Tasks {
    /**
     * Runs {@code pvecm} for this node as a task, which keeps running while the node restarts. The caller must have authorized the operation.
     *
     * @param type the operation, such as {@code clustercreate}
     * @param subject the object of the operation; may be empty
     * @param user the user or token that requested it
     * @param arguments the command line, without {@code --home}
     * @param input one line for the standard input, such as a password
     * @return the UPID in text form
     * @throws IOException if the process or its log cannot be created
     */
    String start(String type, String subject, String user, List<String> arguments, String input) throws IOException;

    /** The work of a task that runs in the node's process. */
    @FunctionalInterface
    interface Work {
        /**
         * Performs the work. The message of a checked exception becomes the task's exit status.
         *
         * @param log appends a line to the task's log
         */
        void run(Consumer<String> log) throws Exception;
    }

    /** Work that {@link #stop} can end. It declares its safe places with {@link Cancellation}, and undoes its changes when it is stopped. */
    @FunctionalInterface
    interface Stoppable extends Work {}

    /** Runs work as a task, on a new thread of this process. Parameters, result and failure are as for {@link #start}. */
    String run(String type, String subject, String user, Work work) throws IOException;

    /**
     * Asks a task to stop, and returns before it has cleaned up. Its exit status becomes {@code stopped by USER}, unless it has already done
     * all its work. A task that has ended is ignored. The caller must have authorized the request.
     *
     * @param task a result of {@link #list} or {@link #find}
     * @return why the task cannot be stopped; empty if the request was accepted
     */
    default Optional<String> stop(Task task, String user) {
        return Optional.of("this node cannot stop tasks");
    }

    /** Lists this node's tasks, newest first: all if the caller has {@code Sys.Audit} on the node, otherwise the caller's own. */
    List<Task> list(Caller caller);

    /** Returns a task of this node; empty if it does not exist or {@link #list} hides it from the caller. */
    Optional<Task> find(Upid upid, Caller caller);

    /**
     * Returns the lines that a task has logged so far.
     *
     * @param task a result of {@link #list} or {@link #find}
     * @throws IOException if the log was deleted or cannot be read
     */
    List<String> log(Task task) throws IOException;

    /** Lists the tasks that the nodes have published: all if the caller has {@code Sys.Audit} on {@code /}, otherwise the caller's own. */
    List<PublishedTask> listCluster(Caller caller);
}
