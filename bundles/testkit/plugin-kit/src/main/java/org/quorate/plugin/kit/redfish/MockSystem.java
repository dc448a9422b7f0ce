package org.quorate.plugin.kit.redfish;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** One machine behind a {@link RedfishMock}. It is on at first. Thread safe. */
public final class MockSystem {
    private final String path;
    private final Deque<String> coming = new ArrayDeque<>();
    private final List<String> resets = new ArrayList<>();
    private List<String> resetTypes;
    private String state = "On";
    private int transitionReads;
    private boolean stuck;
    private Consumer<Boolean> listener = _ -> {};

    MockSystem(String path, List<String> resetTypes) {
        this.path = path;
        this.resetTypes = resetTypes;
    }

    /** Returns the value for {@code systems_uri}. */
    public String path() {
        return path;
    }

    /** Returns whether the state is any other than {@code Off}. */
    public synchronized boolean isOn() {
        return !state.equals("Off");
    }

    /** Sets the {@code PowerState} without calling the listener. Each further state follows after one read. */
    public synchronized void setState(String first, String... later) {
        state = first;
        coming.clear();
        coming.addAll(List.of(later));
    }

    /** Sets the listener for resets. It receives true for on, and returns before a client can see the new state. */
    public synchronized void onPowerChange(Consumer<Boolean> listener) {
        this.listener = listener;
    }

    /** Reports {@code PoweringOn} or {@code PoweringOff} for this many reads after a reset. */
    public synchronized void setTransitionReads(int reads) {
        transitionReads = reads;
    }

    /** Acknowledges resets without performing them. */
    public synchronized void setStuck(boolean stuck) {
        this.stuck = stuck;
    }

    /** Replaces the reset types that the system offers. */
    public synchronized void setResetTypes(String... types) {
        resetTypes = List.of(types);
    }

    /** Returns the types of the accepted resets. */
    public synchronized List<String> resets() {
        return List.copyOf(resets);
    }

    synchronized List<String> resetTypes() {
        return resetTypes;
    }

    synchronized String read() {
        var current = state;
        if (!coming.isEmpty()) {
            state = coming.remove();
        }
        return current;
    }

    /** Returns false if the system already has the state. */
    synchronized boolean reset(String type, boolean on) {
        var wanted = on ? "On" : "Off";
        if (state.equals(wanted)) {
            return false;
        }
        resets.add(type);
        if (!stuck) {
            listener.accept(on);
            coming.clear();
            for (int i = 0; i < transitionReads; i++) {
                coming.add("Powering" + wanted);
            }
            coming.add(wanted);
            state = coming.remove();
        }
        return true;
    }
}
