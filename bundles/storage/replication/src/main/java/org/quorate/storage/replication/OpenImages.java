package org.quorate.storage.replication;

import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.quorate.spi.guest.DiskImage;

/** Images by volume ID, which are closed together. */
final class OpenImages implements Closeable {
    private final Map<String, DiskImage> images = new HashMap<>();

    void add(String volume, DiskImage image) {
        images.put(volume, image);
    }

    boolean has(String volume) {
        return images.containsKey(volume);
    }

    DiskImage get(String volume) throws IOException {
        var image = images.get(volume);
        if (image == null) {
            throw new IOException(volume + " is not part of this run");
        }
        return image;
    }

    @Override
    public void close() throws IOException {
        IOException failure = null;
        for (var image : images.values()) {
            try {
                image.close();
            } catch (IOException e) {
                failure = e;
            }
        }
        images.clear();
        if (failure != null) {
            throw failure;
        }
    }
}
