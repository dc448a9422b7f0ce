package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.replicated.trial.Trial;
import org.quorate.config.replicated.trial.TrialState.Outcome;
import org.quorate.events.EventLog;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.status.ClusterLog;

/** Records the steps of a trial in the node's log, the cluster log and the event log. */
@Component(service = TrialJournal.class)
public final class TrialJournal {
    private static final System.Logger LOG = System.getLogger(TrialJournal.class.getName());

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ClusterLog log;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable EventLog events;

    void started(Trial trial) {
        var text = "version " + Long.toUnsignedString(trial.version())
                + " is applied, and reverts unless it is confirmed within "
                + trial.window().toSeconds() + " s";
        record(EventTypes.CONFIG_TRIAL, Severity.INFO, trial, text);
    }

    void ended(TrialRunner.Ending ending) {
        if (ending.outcome() == Outcome.CONFIRMED) {
            record(EventTypes.CONFIG_CONFIRMED, Severity.INFO, ending.trial(), ending.text());
        } else {
            record(EventTypes.CONFIG_REVERTED, Severity.WARNING, ending.trial(), ending.text());
        }
    }

    private void record(String type, Severity severity, Trial trial, String text) {
        var message = "corosync.conf: " + text;
        boolean info = severity == Severity.INFO;
        LOG.log(info ? Level.INFO : Level.WARNING, message);
        var eventLog = events;
        if (eventLog != null) {
            eventLog.record(Occurrence.of(type, severity, message).with("version", trial.version()));
        }
        var clusterLog = log;
        if (clusterLog != null) {
            clusterLog.log(info ? ClusterLog.INFO : ClusterLog.ERROR, "root", "config", message);
        }
    }
}
