package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.CommandSecrets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Secrets in Mesos' format: a variable of type SECRET in {@code Environment}, a volume with a source of type SECRET in
 * {@code ContainerInfo}, both with a {@code Secret} of type REFERENCE. Secrets with their value are refused, because
 * they would be stored in the state of the cluster.
 */
final class SecretJson {
    private static final String SECRET = "SECRET";
    private static final String REFERENCE = "REFERENCE";

    private SecretJson() {}

    static ObjectNode variable(String name, String path) {
        ObjectNode variable = CommonJson.object().put("name", name).put("type", SECRET);
        variable.set("secret", reference(path));
        return variable;
    }

    private static ObjectNode reference(String path) {
        ObjectNode secret = CommonJson.object().put("type", REFERENCE);
        secret.putObject("reference").put("name", path);
        return secret;
    }

    static boolean isSecret(JsonPart holder) {
        return holder.get("type", JsonPart::text, "VALUE").equals(SECRET);
    }

    static String readReference(JsonPart holder) {
        JsonPart secret = holder.get("secret");
        if (!secret.get("type", JsonPart::text, REFERENCE).equals(REFERENCE)) {
            throw secret.wrong(
                    "type must be " + REFERENCE + "; put the value into the secret store, and use its path here");
        }
        return secret.get("reference").get("name").text();
    }

    /** Adds the secret files to a container's volumes. */
    static void writeFiles(CommandSecrets secrets, ObjectNode container) {
        new TreeMap<>(secrets.files()).forEach((file, path) -> {
            ObjectNode volume = container.withArray("volumes").addObject();
            volume.put("mode", "RO").put("container_path", file);
            volume.putObject("source").put("type", SECRET).set("secret", reference(path));
        });
    }

    static boolean isSecretVolume(JsonPart volume) {
        JsonPart source = volume.find("source");
        return source != null && isSecret(source);
    }

    /** The secret files among a container's volumes, by path. */
    static Map<String, String> readFiles(JsonPart container) {
        Map<String, String> files = new LinkedHashMap<>();
        for (JsonPart volume : container.list("volumes", one -> one)) {
            if (isSecretVolume(volume)) {
                files.put(volume.get("container_path").text(), readReference(volume.get("source")));
            }
        }
        return files;
    }
}
