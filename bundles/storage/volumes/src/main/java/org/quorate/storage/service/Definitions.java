package org.quorate.storage.service;

import java.util.HashMap;
import java.util.List;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.driver.FileDriver;
import org.quorate.storage.driver.SecretFiles;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads {@code storage.cfg} for one node. */
record Definitions(ClusterTree tree, String node) {
    /** Returns the content of a file of the cluster file system, which is empty if the file does not exist. */
    byte[] read(String path) throws StorageException {
        try {
            return tree.contentOrEmpty(path);
        } catch (TreeException e) {
            throw new StorageException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    ClusterView view() {
        return ClusterView.of(tree);
    }

    StorageConfig config() {
        return view().storages();
    }

    /** Returns a storage that is enabled on this node. */
    StorageSettings enabled(String id) throws StorageException {
        var storage = config().find(id)
                .orElseThrow(
                        () -> new StorageException("storage '" + id + "' does not exist; define it in storage.cfg"));
        if (!storage.isOn(node)) {
            throw new StorageException(
                    "storage '" + id + "' is not enabled on " + node + "; check its keys disable and nodes");
        }
        return settings(storage);
    }

    /** Returns the settings for the driver, which include the secrets if that is a plugin. */
    StorageSettings settings(StorageDefinition storage) throws StorageException {
        var keys = new HashMap<>(storage.section().properties());
        if (!FileDriver.TYPES.contains(storage.type()) && storage.id().matches(StorageConfig.ID)) {
            keys.putAll(SecretFiles.parse(read(SecretFiles.options(storage.id()))));
            SecretFiles.lines(read(SecretFiles.password(storage.id())))
                    .findFirst()
                    .ifPresent(line -> keys.put("password", line));
        }
        var content = storage.content().isEmpty() ? List.of("images") : storage.content();
        return new StorageSettings(storage.id(), storage.type(), keys, content, storage.isShared());
    }
}
