package org.quorate.inventory.service;

import java.util.List;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Checks {@code storage.cfg} without a node, against the types of Proxmox VE. {@link StorageFileCheck} needs the running drivers. */
public final class StorageSyntaxCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of(StorageConfig.FILE);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        return StorageConfig.parse(content).problems().stream()
                .map(FormatProblem::asWarning)
                .toList();
    }
}
