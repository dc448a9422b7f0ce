package quorate.notifications.operations;

import java.time.Duration;
import java.util.Arrays;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.SectionFile;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import quorate.notifications.config.NotificationConfig;

/** Changes both configuration files under their locks. */
record ConfigEditor(ClusterTree tree) {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    interface Edit {
        NotificationConfig apply(NotificationConfig current) throws FormatException;
    }

    /** Writes the secrets first, and restores them if the other file is refused. */
    void update(Edit edit) throws TreeException, FormatException, InterruptedException {
        try (var _ = tree.lock("file-notifications_cfg", LOCK_TIMEOUT);
                var _ = tree.lock("file-priv_notifications_cfg", LOCK_TIMEOUT)) {
            ClusterTree.await(tree.sync());
            var current = NotificationConfig.read(tree);
            var next = edit.apply(current);
            replace(current.secrets(), next.secrets());
            try {
                replace(current.file(), next.file());
            } catch (TreeException e) {
                if (!e.mayHaveBeenApplied()) {
                    restore(next.secrets(), current.secrets(), e);
                }
                throw e;
            }
        }
    }

    private void restore(SectionFile written, SectionFile before, TreeException refusal) throws InterruptedException {
        try {
            replace(written, before);
        } catch (TreeException _) {
            throw OperationException.conflict(
                    "only " + written.path() + " was changed: " + refusal.getMessage() + "; repeat the change");
        }
    }

    private void replace(SectionFile current, SectionFile next) throws TreeException, InterruptedException {
        if (!Arrays.equals(current.bytes(), next.bytes())) {
            ClusterTree.await(tree.put(next.path(), next.bytes()));
        }
    }
}
