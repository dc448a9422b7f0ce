package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.spi.JsonProvider;
import java.io.ByteArrayInputStream;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FenceProof;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The last proof of each node, as a file of the tree: it outlives who has it, and the history of the tree has those before. */
final class ProofFiles {
    static final String FOLDER = "ha/fenced";

    private static final System.Logger LOG = System.getLogger(ProofFiles.class.getName());
    private static final JsonProvider JSON = JsonProvider.provider();

    private final ClusterTree tree;

    ProofFiles(ClusterTree tree) {
        this.tree = tree;
    }

    void write(FenceProof proof) throws TreeException, InterruptedException {
        tree.makeFolders(FOLDER);
        ClusterTree.await(tree.put(FOLDER + "/" + proof.node(), (json(proof) + "\n").getBytes(UTF_8)));
    }

    private static JsonObject json(FenceProof proof) {
        return JSON.createObjectBuilder()
                .add("action", word(proof.action()))
                .add("evidence", word(proof.evidence()))
                .add("devices", JSON.createArrayBuilder(proof.devices()))
                .add("by", proof.by())
                .add("user", proof.user())
                .add("version", proof.version())
                .add("time", proof.time().toString())
                .add("took", proof.took().toString())
                .build();
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** The newest first. */
    List<FenceProof> read() {
        var proofs = new ArrayList<FenceProof>();
        try {
            for (var file : tree.list(tree.entry(FOLDER).inode())) {
                try (var reader = JSON.createReader(new ByteArrayInputStream(tree.content(file.inode())))) {
                    proofs.add(proof(file.name(), reader.readObject()));
                } catch (RuntimeException e) { // also the limits of the parser, which are not JsonExceptions
                    LOG.log(
                            Level.WARNING,
                            "{0}/{1} is not a valid fencing record: {2}",
                            FOLDER,
                            file.name(),
                            e.getMessage());
                }
            }
        } catch (TreeException e) {
            return proofs; // nothing was ever fenced
        }
        proofs.sort(Comparator.comparing(FenceProof::time).reversed());
        return proofs;
    }

    private static FenceProof proof(String node, JsonObject json) {
        return new FenceProof(
                node,
                FenceAction.valueOf(text(json, "action").toUpperCase(Locale.ROOT)),
                FenceEvidence.valueOf(text(json, "evidence").toUpperCase(Locale.ROOT)),
                json.get("devices") instanceof JsonArray devices
                        ? devices.getValuesAs(JsonString::getString)
                        : List.of(),
                text(json, "by"),
                text(json, "user"),
                json.get("version") instanceof JsonNumber version ? version.longValue() : 0,
                Instant.parse(text(json, "time")),
                Duration.parse(text(json, "took")));
    }

    private static String text(JsonObject json, String key) {
        return json.getString(key, "");
    }
}
