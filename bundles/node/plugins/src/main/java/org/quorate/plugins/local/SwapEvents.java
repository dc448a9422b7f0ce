package org.quorate.plugins.local;

import org.osgi.framework.BundleContext;
import org.quorate.events.EventLog;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;

/** Records the changes of plugins in the event log. It looks the log up for each event, because this bundle starts first. */
record SwapEvents(BundleContext context) {
    /** Records a change; an empty version means that there is no bundle. */
    void swapped(String plugin, String from, String to, long beganNanos) {
        var change = from.isEmpty()
                ? to + " was installed"
                : to.isEmpty() ? from + " was removed" : from + " was replaced by " + to;
        record(
                Occurrence.of(EventTypes.PLUGIN_SWAPPED, Severity.INFO, plugin + " " + change)
                        .with("from", from)
                        .with("to", to),
                plugin,
                beganNanos);
    }

    void failed(String plugin, String version, String reason, long beganNanos) {
        record(
                Occurrence.of(
                                EventTypes.PLUGIN_FAILED,
                                Severity.ERROR,
                                plugin + " " + version + " could not be activated")
                        .withReason(reason),
                plugin,
                beganNanos);
    }

    private void record(Occurrence what, String plugin, long beganNanos) {
        var reference = context.getServiceReference(EventLog.class);
        var log = reference == null ? null : context.getService(reference);
        if (log != null) {
            log.record(what.with("plugin", plugin)
                    .with(EventTypes.DURATION, (System.nanoTime() - beganNanos) / 1_000_000));
            context.ungetService(reference);
        }
    }
}
