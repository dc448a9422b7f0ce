package org.quorate.storage.drbd;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Inspection;

/** Encodes what nodes exchange. An incompatible change needs a new status key and a new name of the peer service. */
final class Codec {
    private Codec() {}

    static void writeCopy(DataOutput out, Copy copy) throws IOException {
        out.writeUTF(copy.resource());
        out.writeUTF(copy.role());
        out.writeInt(copy.volumes().size());
        for (var volume : copy.volumes()) {
            out.writeInt(volume.number());
            out.writeInt(volume.minor());
            out.writeUTF(volume.disk());
            out.writeUTF(volume.generation());
        }
        writeTexts(out, copy.connections());
        writeTexts(out, copy.replication());
    }

    static Copy readCopy(DataInput in) throws IOException {
        var resource = in.readUTF();
        var role = in.readUTF();
        var volumes = new ArrayList<Copy.Volume>();
        for (int left = in.readInt(); left > 0; left--) {
            volumes.add(new Copy.Volume(in.readInt(), in.readInt(), in.readUTF(), in.readUTF()));
        }
        return new Copy(resource, role, volumes, readTexts(in), readTexts(in));
    }

    static void writeInspection(DataOutput out, Inspection inspection) throws IOException {
        writeCopy(out, inspection.copy());
        out.writeBoolean(inspection.twoPrimaries());
        writeTexts(out, inspection.users());
        writeTexts(out, inspection.logicalVolumes());
    }

    static Inspection readInspection(DataInput in) throws IOException {
        return new Inspection(readCopy(in), in.readBoolean(), readTexts(in), readTexts(in));
    }

    private static void writeTexts(DataOutput out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (var text : texts) {
            out.writeUTF(text);
        }
    }

    private static List<String> readTexts(DataInput in) throws IOException {
        var texts = new ArrayList<String>();
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(in.readUTF());
        }
        return texts;
    }
}
