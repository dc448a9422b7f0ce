package org.quorate.plugins.rollout;

/**
 * A node's progress in a trial.
 *
 * @param trial the id of the trial
 * @param problem the reason for a failure; otherwise empty
 */
public record Answer(String trial, Stage stage, String problem) {
    /** The answer of a node that takes part in no trial. */
    public static final Answer NONE = new Answer("", Stage.WAITING, "");

    /** The steps of a node. */
    public enum Stage {
        /** The node has not checked the JAR yet. */
        WAITING,
        /** The node has the JAR and would accept it. */
        CHECKED,
        /** The node runs the target; its health is not known yet. */
        APPLIED,
        /** The node runs the target, and has since synchronized its file system with a quorate cluster. */
        HEALTHY,
        /** The check, the update or the health check failed. */
        FAILED,
        /** The node runs the committed version again. */
        RESTORED,
        /** The node could not return to the committed version, and retries later. */
        NOT_RESTORED
    }
}
