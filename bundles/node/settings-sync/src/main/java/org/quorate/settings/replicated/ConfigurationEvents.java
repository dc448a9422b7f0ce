package org.quorate.settings.replicated;

import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Reports changes of this node's own configurations. A separate component, so that it is registered before its subscriber first reads them. */
@Component(service = {ConfigurationListener.class, ConfigurationEvents.class})
public final class ConfigurationEvents implements ConfigurationListener {
    private static final Runnable NONE = () -> {};

    private volatile Runnable subscriber = NONE;

    /** Called by the component runtime. */
    @Activate
    public ConfigurationEvents() {}

    /** Sets the callback, which must not block. */
    void subscribe(Runnable callback) {
        subscriber = callback;
    }

    void unsubscribe() {
        subscriber = NONE;
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        subscriber.run();
    }
}
