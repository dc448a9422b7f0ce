package org.quorate.storage.operations;

import java.util.Map;
import java.util.TreeMap;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.StorageRules;
import org.quorate.pve.formats.TextEncoding;
import org.quorate.spi.operation.OperationException;
import org.quorate.storage.driver.SecretFiles;

/** A validated change of a storage, divided into what goes to {@code storage.cfg} and what goes below {@code priv}. An empty value removes its key. */
record DefinitionChange(String id, String type, StorageRules rules, Map<String, String> values) {
    static final String PASSWORD = "password";

    /** Returns the changes of a section with these keys. A secret that is set leaves the section. */
    Map<String, String> ofSection(Map<String, String> present) {
        var changes = new TreeMap<>(values);
        changes.replaceAll((key, value) -> rules.secrets().contains(key) ? "" : value);
        if (rules.isShared() && "0".equals(changes.get("shared"))) {
            throw OperationException.invalid("shared", "storage of type " + type + " is always shared");
        }
        if (type.equals("lvmthin") && !rules.declared() && "1".equals(changes.get("shared"))) {
            throw OperationException.invalid("shared", "nodes cannot share a thin pool; omit it");
        }
        rules.explicit().forEach((key, value) -> {
            if (changes.getOrDefault(key, present.getOrDefault(key, "")).isEmpty()) {
                changes.put(key, value);
            }
        });
        return changes;
    }

    /** Writes the secrets. A new storage does not inherit those of a section that was deleted by hand. */
    void storeSecrets(ConfigFiles files, boolean isNew) throws InterruptedException {
        var secrets = new TreeMap<>(values);
        secrets.keySet().retainAll(rules.secrets());
        var password = secrets.remove(PASSWORD);
        if (password != null) {
            var line = (type.equals("cifs") ? "password=" : "") + password + "\n"; // mount.cifs reads the file
            store(files, SecretFiles.password(id), password.isEmpty() ? "" : line);
        }
        var keyring = secrets.get(KeyringParameter.NAME);
        if (keyring != null && !rules.declared()) {
            store(files, SecretFiles.keyring(id), keyring.isEmpty() ? "" : TextEncoding.decode(keyring) + "\n");
        }
        var path = SecretFiles.options(id);
        if (rules.declared()) {
            try {
                files.update(path, DigestParameter.ANY, content -> {
                    var all = SecretFiles.parse(isNew ? new byte[0] : content);
                    all.putAll(secrets);
                    return SecretFiles.format(all);
                });
            } catch (OperationException e) {
                throw OperationException.conflict(incomplete(path, String.valueOf(e.getMessage())));
            }
        } else if (isNew) {
            store(files, path, "");
        }
    }

    /** Removes the secrets of a storage, which needs no plugin. */
    static void removeSecrets(ConfigFiles files, String id) throws InterruptedException {
        store(files, SecretFiles.password(id), "");
        store(files, SecretFiles.options(id), "");
        store(files, SecretFiles.keyring(id), "");
    }

    private static void store(ConfigFiles files, String path, String text) throws InterruptedException {
        files.storeSecret(path, text, reason -> incomplete(path, reason));
    }

    private static String incomplete(String path, String reason) {
        return "storage.cfg was changed, but " + path + " was not: " + reason + "; set or remove the secret again";
    }
}
