package org.quorate.bench;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import org.jspecify.annotations.Nullable;

/** Records garbage collection pauses, in whole milliseconds, from its creation until it is closed. */
final class GcPauses implements NotificationListener, AutoCloseable {
    /** Bounds the memory used; a healthy node has far fewer pauses. */
    private static final int MAX_PAUSES = 100_000;

    /** HotSpot's notification type. The class that defines it is not in every runtime. */
    private static final String TYPE = "com.sun.management.gc.notification";

    /** ZGC and Shenandoah also report whole cycles, during which the application runs. */
    private static final String CONCURRENT_CYCLE = "end of GC cycle";

    private final List<Long> millis = new ArrayList<>();

    GcPauses() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(this, null, null);
            }
        }
    }

    /** Returns the pauses so far, ascending. */
    synchronized List<Long> millis() {
        return millis.stream().sorted().toList();
    }

    @Override
    public synchronized void handleNotification(Notification notification, @Nullable Object handback) {
        if (TYPE.equals(notification.getType())
                && notification.getUserData() instanceof CompositeData event
                && !CONCURRENT_CYCLE.equals(event.get("gcAction"))
                && event.get("gcInfo") instanceof CompositeData info
                && info.get("duration") instanceof Long duration
                && millis.size() < MAX_PAUSES) {
            millis.add(duration);
        }
    }

    @Override
    public void close() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                try {
                    emitter.removeNotificationListener(this);
                } catch (ListenerNotFoundException _) {
                    // This garbage collector was added later.
                }
            }
        }
    }
}
