package org.quorate.cli.client;

import java.io.Closeable;
import java.nio.file.Path;
import org.quorate.launcher.ConfigurationCheck;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.ProvisioningBridge;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.operation.LocalNode;

/** Gives the provisioning library access to a node through its shell socket and its home directory. */
record SocketNode(Path home) implements LocalNode {
    @Override
    public boolean isRunning() {
        return NodeSocket.isRunning(home);
    }

    @Override
    public Reply execute(String command) throws ProvisioningException {
        try {
            var reply = CommandClient.ask(home, command);
            return new Reply(reply.exitCode(), reply.output(), reply.errors());
        } catch (StartException e) {
            throw ProvisioningBridge.translate(e);
        }
    }

    @Override
    public void checkConfiguration(String text, String name) throws ProvisioningException {
        try {
            ConfigurationCheck.usable(text, name, new HomeDirectories(home));
        } catch (StartException e) {
            throw ProvisioningBridge.translate(e);
        }
    }

    @Override
    public Closeable lock() throws ProvisioningException {
        return ProvisioningBridge.locker(home).lock();
    }
}
