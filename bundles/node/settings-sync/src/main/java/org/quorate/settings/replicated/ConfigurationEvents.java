package org.quorate.settings.replicated;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Reports changes of this node's own configurations. A separate component, so that it is registered before its subscribers first read them. */
@Component(service = {ConfigurationListener.class, ConfigurationEvents.class})
public final class ConfigurationEvents implements ConfigurationListener {
    private final List<Runnable> subscribers = new CopyOnWriteArrayList<>();
    private final Set<String> deleting = ConcurrentHashMap.newKeySet();

    /** Called by the component runtime. */
    @Activate
    public ConfigurationEvents() {}

    /** Adds a callback, which must not block. */
    void subscribe(Runnable callback) {
        subscribers.add(callback);
    }

    void unsubscribe(Runnable callback) {
        subscribers.remove(callback);
    }

    /** Announces a call of {@link NodeSettings#restore}, whose last event is the deletion of the kept copy. */
    void expectDeletion(String pid) {
        deleting.add(pid);
    }

    /** Returns whether listeners have yet to receive the events of such a call. */
    boolean isDeleting(String pid) {
        return deleting.contains(pid);
    }

    void forgetDeletions(Predicate<String> pids) {
        deleting.removeIf(pids);
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (event.getType() == ConfigurationEvent.CM_DELETED) {
            forgetDeletions(pid -> event.getPid().equals(NodeSettings.KEPT + "~" + pid));
        }
        notifySubscribers();
    }

    void notifySubscribers() {
        subscribers.forEach(Runnable::run);
    }
}
