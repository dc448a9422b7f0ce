package org.quorate.guest.qemu.cloudinit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Chooses instance IDs. An ID is the digest of the seed, unless the VM has brought one from Proxmox VE. The cluster file
 * {@code qemu-cloudinit/ID} then has the digest and that ID, because a recovery loses the volume. Thread safe.
 *
 * @param tree null outside a node, where no ID is adopted
 */
public record InstanceIds(@Nullable ClusterTree tree) {
    /** The publisher in the images that Quorate writes. */
    public static final String PUBLISHER = "QUORATE";

    private static final String DIRECTORY = "qemu-cloudinit";
    private static final Pattern ID = Pattern.compile("(?:instance-id|\"uuid\") ?: *[\"']?([0-9a-f]{40})");
    private static final Pattern WORD = Pattern.compile("[^\\s\\x00\"',/]+");

    /** The offset of the primary volume descriptor of ISO 9660, and those of two of its fields. */
    private static final int DESCRIPTOR = 32_768;

    private static final int SECTORS_FIELD = DESCRIPTOR + 80;
    private static final int PUBLISHER_FIELD = DESCRIPTOR + 318;
    private static final int SECTOR_BYTES = 2048;

    /** Returns the ID of a VM with this seed. */
    public String of(long vm, Seed seed) throws TreeException {
        var digest = seed.digest();
        var line = tree == null ? "" : new String(tree.contentOrEmpty(DIRECTORY + "/" + vm), UTF_8);
        return line.startsWith(digest + " ") ? line.substring(digest.length()).strip() : digest;
    }

    /** Records the ID of an image that another program has written, if the image has all values of the seed. */
    public void adopt(long vm, Seed seed, byte[] image, Consumer<String> log)
            throws TreeException, InterruptedException {
        var text = foreignText(image);
        var id = ID.matcher(text);
        if (tree == null || !id.find()) {
            return;
        }
        var missing = WORD.matcher(seed.values())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(HashSet::new));
        WORD.matcher(text).results().forEach(word -> missing.remove(word.group()));
        if (missing.isEmpty()) {
            tree.makeFolders(DIRECTORY);
            ClusterTree.await(
                    tree.put(DIRECTORY + "/" + vm, (seed.digest() + " " + id.group(1) + "\n").getBytes(UTF_8)));
            log.accept("cloud-init: keeping the instance ID of the existing drive");
        } else {
            log.accept("cloud-init: the settings differ from the existing drive, so the guest repeats its first boot");
        }
    }

    /** Returns the whole image as text. Its files are contiguous and uncompressed, so the untrusted directories need no parser. */
    private static String foreignText(byte[] image) {
        if (image.length < DESCRIPTOR + SECTOR_BYTES
                || !has(image, DESCRIPTOR + 1, "CD001")
                || has(image, PUBLISHER_FIELD, PUBLISHER)) {
            return "";
        }
        long sectors = ByteBuffer.wrap(image).order(ByteOrder.LITTLE_ENDIAN).getInt(SECTORS_FIELD);
        return new String(image, 0, Math.clamp(sectors * SECTOR_BYTES, 0, image.length), UTF_8);
    }

    private static boolean has(byte[] image, int offset, String text) {
        return new String(image, offset, text.length(), UTF_8).equals(text);
    }
}
