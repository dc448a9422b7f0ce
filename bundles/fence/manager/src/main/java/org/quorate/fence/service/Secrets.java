package org.quorate.fence.service;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.access.SecretMask;

/** Removes secret values from text that comes from an agent. */
final class Secrets {
    /** Bounds the copy of a chain of causes, which can be circular. */
    private static final int MAX_CAUSES = 8;

    private final List<String> values;

    /** A copy of a throwable that keeps its class name and stack trace. */
    private static final class Redacted extends RuntimeException {
        private static final long serialVersionUID = 1;

        Redacted(String text, @Nullable Throwable cause) {
            super(text, cause);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the message starts with the original's class name
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    Secrets(Collection<String> values) {
        this.values = values.stream().map(String::strip).toList();
    }

    String redact(@Nullable String text) {
        return text == null ? "the agent gave no reason" : SecretMask.values(text, values);
    }

    /** Returns a copy that is safe to log. */
    RuntimeException redactFailure(Throwable failure) {
        return copy(failure, MAX_CAUSES);
    }

    private RuntimeException copy(Throwable failure, int causes) {
        var cause = failure.getCause();
        var copy =
                new Redacted(redact(failure.toString()), cause == null || causes == 0 ? null : copy(cause, causes - 1));
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }
}
