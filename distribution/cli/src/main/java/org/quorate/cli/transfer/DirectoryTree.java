package org.quorate.cli.transfer;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.FileTrees;
import org.quorate.provisioning.home.TreeItem;
import org.quorate.support.DurableFiles;

/** A tree as files on a disk. */
final class DirectoryTree {
    /** What a node shows in the root of its mount without having it in the tree; a copy of a mount has them, too. */
    private static final Set<String> OF_THE_NODE = Set.of(
            "local",
            "qemu-server",
            "lxc",
            "openvz",
            ".version",
            ".members",
            ".vmlist",
            ".clusterlog",
            ".rrd",
            ".debug");

    /** Four times the default limit of the cluster file system; an import holds all files in memory. */
    private static final long MAX_TOTAL_BYTES = 512L << 20;

    private DirectoryTree() {}

    /** All that is in it; what the tree cannot have is a problem. */
    static List<TreeItem> read(Path folder, List<String> problems) throws IOException {
        var items = new ArrayList<TreeItem>();
        var files = new LinkedHashMap<Path, BasicFileAttributes>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                if (isOfTheNode(folder, path)) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                if (!path.equals(folder)) {
                    items.add(new TreeItem(name(folder, path), seconds(attributes), null));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) throws IOException {
                if (isOfTheNode(folder, path)) {
                    return FileVisitResult.CONTINUE;
                }
                if (!attributes.isRegularFile()) {
                    problems.add(
                            path + ": is neither a file nor a directory; the cluster file system supports only these");
                } else if (attributes.size() > Tree.MAX_FILE_BYTES) {
                    problems.add(path + ": has " + attributes.size() + " bytes; the maximum file size is "
                            + Tree.MAX_FILE_BYTES);
                } else {
                    files.put(path, attributes);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path path, IOException failure) {
                problems.add(path + ": cannot be read (" + failure.getClass().getSimpleName() + ")");
                return FileVisitResult.CONTINUE;
            }
        });
        long total =
                files.values().stream().mapToLong(BasicFileAttributes::size).sum();
        if (total > MAX_TOTAL_BYTES) {
            problems.add(
                    folder + ": its files have " + total + " bytes; the maximum for one import is " + MAX_TOTAL_BYTES);
            return List.of();
        }
        for (var file : files.entrySet()) {
            var path = file.getKey();
            items.add(new TreeItem(name(folder, path), seconds(file.getValue()), LimitedInput.bytes(path)));
        }
        return items;
    }

    private static boolean isOfTheNode(Path folder, Path path) {
        return folder.equals(path.getParent())
                && OF_THE_NODE.contains(path.getFileName().toString());
    }

    private static String name(Path folder, Path path) {
        return folder.relativize(path).toString();
    }

    private static int seconds(BasicFileAttributes attributes) {
        return (int) Math.clamp(attributes.lastModifiedTime().to(TimeUnit.SECONDS), 0, 0xFFFF_FFFFL);
    }

    /** Makes a folder of it: all or nothing, as it is filled under another name. */
    static void write(Path folder, List<TreeItem> items, List<String> problems) throws IOException {
        var parent = folder.toAbsolutePath().getParent();
        var unfinished = Files.createTempDirectory(parent, ".quorate-export");
        try {
            for (var item : items) {
                write(unfinished, item, problems);
            }
            for (var item : items.reversed()) { // a directory's time changes with each file in it
                if (problems.isEmpty()) {
                    Files.setLastModifiedTime(
                            unfinished.resolve(item.path()),
                            FileTime.from(Integer.toUnsignedLong(item.mtimeSeconds()), TimeUnit.SECONDS));
                }
            }
            if (problems.isEmpty()) {
                DurableFiles.publish(unfinished, folder);
            }
        } finally {
            FileTrees.delete(unfinished);
        }
    }

    /** Keys stay private. */
    private static void write(Path folder, TreeItem item, List<String> problems) throws IOException {
        boolean secret = Paths.isPrivate(item.path());
        try {
            var path = folder.resolve(item.path());
            if (item.content() == null) {
                Files.createDirectory(path, permissions(secret ? "rwx------" : "rwxr-xr-x"));
            } else {
                Files.createFile(path, permissions(secret ? "rw-------" : "rw-r-----"));
                Files.write(path, item.content());
            }
        } catch (InvalidPathException e) {
            problems.add(
                    item.path() + ": is not a valid local file name (" + e.getReason() + "); export into a config.db");
        }
    }

    private static FileAttribute<?> permissions(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }
}
