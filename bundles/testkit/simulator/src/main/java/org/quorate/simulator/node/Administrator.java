package org.quorate.simulator.node;

import org.quorate.totem.service.Cfg;
import org.quorate.totem.service.Changeover;

/** Handles the requests to stop or to reload. Only HA and forged packets send them. */
final class Administrator implements Cfg.Requests, Changeover.Steps {
    private final SimulatedNode node;

    Administrator(SimulatedNode node) {
        this.node = node;
    }

    @Override
    public void kill(int byNode, String reason) {
        if (!node.observer().expelled()) {
            assert node.world().judge().hasLiars() : "unexpected kill request";
            node.die();
        }
    }

    @Override
    public void goes(int other) {
        // It says so again when it goes.
    }

    @Override
    public void reload(int byNode) {
        assert node.world().judge().hasLiars() : "unexpected reload request";
    }

    @Override
    public void say(int step, long fingerprint) {
        node.executive().send(Cfg.changeover(step, fingerprint));
    }

    @Override
    public void activate() {
        throw new AssertionError("no configuration reload is in progress");
    }

    @Override
    public void cleanUp() {
        throw new AssertionError("no configuration reload is in progress");
    }

    @Override
    public void takenBack() {
        throw new AssertionError("no configuration reload is in progress");
    }
}
