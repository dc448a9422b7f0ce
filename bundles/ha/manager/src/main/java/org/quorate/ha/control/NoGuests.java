package org.quorate.ha.control;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.spi.ha.ResourceAnswer;

/** The guests of a node that has no runtime for any. No service has a location, so no operation is ever begun. */
enum NoGuests implements Ports.Guests {
    INSTANCE;

    @Override
    public Set<String> types() {
        return Set.of();
    }

    @Override
    public Optional<String> location(String service) {
        return Optional.empty();
    }

    @Override
    public Optional<String> recoveryObstacle(String service, String node) {
        return Optional.empty();
    }

    @Override
    public void move(String service, String target, boolean live, Consumer<String> done) {
        throw noGuest(service);
    }

    @Override
    public void recover(String service, String source, Consumer<String> done) {
        throw noGuest(service);
    }

    @Override
    public void stop(String service, Duration timeout, Consumer<ResourceAnswer> done) {
        throw noGuest(service);
    }

    @Override
    public void abort(String service) {
        throw noGuest(service);
    }

    private static IllegalStateException noGuest(String service) {
        return new IllegalStateException(service + " is not a guest");
    }
}
