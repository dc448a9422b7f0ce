package org.quorate.spi.operation;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.node.demand.NodeFeatures;

/** Refuses a call. The message names the object, the problem and the next step. Unchecked, so that the edit of a file can throw it. */
public final class OperationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason for a refusal. */
    public enum Kind {
        /** A parameter is invalid. */
        INVALID(400),
        /** A credential is invalid. */
        UNAUTHENTICATED(401),
        /** The caller lacks a privilege. */
        DENIED(403),
        /** The object does not exist. */
        MISSING(404),
        /** The state of the cluster does not allow the call. */
        CONFLICT(409),
        /** The input exceeds a limit. */
        TOO_LARGE(413),
        /** The node is not in a cluster. */
        NO_CLUSTER(424),
        /** The operation was attempted and has failed. */
        FAILED(500),
        /** The variant is not implemented. */
        UNSUPPORTED(501),
        /** A feature or service is not running. */
        UNAVAILABLE(503),
        /** Another node cannot be reached. */
        UNREACHABLE(595);

        private final int status;

        Kind(int status) {
            this.status = status;
        }

        /** Returns the HTTP status. */
        public int status() {
            return status;
        }
    }

    private final Kind kind;
    private final TreeMap<String, String> errors;

    /** Creates a refusal without parameter errors. */
    public OperationException(Kind kind, String message) {
        this(kind, message, Map.of());
    }

    /** Creates a refusal with the problem of each invalid parameter. */
    public OperationException(Kind kind, String message, Map<String, String> errors) {
        super(message);
        this.kind = kind;
        this.errors = new TreeMap<>(errors);
    }

    /** Reports invalid parameters, with the message of Proxmox VE. */
    public static OperationException invalid(Map<String, String> errors) {
        return new OperationException(Kind.INVALID, "Parameter verification failed.", errors);
    }

    /** Reports one invalid parameter. */
    public static OperationException invalid(String parameter, String reason) {
        return invalid(Map.of(parameter, reason));
    }

    /** Refuses a caller that lacks a privilege, such as {@code VM.Audit on /vms/100}. */
    public static OperationException forbidden(String needed) {
        return new OperationException(Kind.DENIED, "Permission check failed (" + needed + ")");
    }

    /** Reports a missing object, such as {@code storage 'local'}. Clients look for the words {@code does not exist}. */
    public static OperationException notFound(String object) {
        return new OperationException(Kind.MISSING, object + " does not exist");
    }

    /** Refuses a valid call that the state of the cluster does not allow. */
    public static OperationException conflict(@Nullable String reason) {
        return new OperationException(Kind.CONFLICT, String.valueOf(reason));
    }

    /** Reports that a feature, as {@code quorate feature list} names it, is not running on this node. */
    public static OperationException unavailable(String feature) {
        return new OperationException(Kind.UNAVAILABLE, NodeFeatures.absence(feature));
    }

    /** Returns the reason. */
    public Kind kind() {
        return kind;
    }

    /** Returns the problem of each invalid parameter, by name. */
    public Map<String, String> errors() {
        return Collections.unmodifiableMap(errors);
    }
}
