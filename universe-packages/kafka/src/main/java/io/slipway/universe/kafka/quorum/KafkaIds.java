package io.slipway.universe.kafka.quorum;

import io.slipway.runtime.files.Sha256;
import java.util.Arrays;
import java.util.Base64;

/** Ids that all nodes derive alike, without asking each other. Each has 16 bytes in URL-safe Base64, as in Kafka. */
public final class KafkaIds {
    private KafkaIds() {}

    /** The id of an app's Kafka cluster. */
    public static String cluster(String appId) {
        return of("slipway kafka " + appId);
    }

    /** The id of the data folder with which a controller founds the quorum. A later folder has a random id. */
    static String directory(String clusterId, int node) {
        return of("slipway kafka directory " + clusterId + " " + node);
    }

    private static String of(String text) {
        byte[] hash = Sha256.bytes(text);
        byte[] id = Arrays.copyOf(hash, 16);
        // As an argument, an id with a leading dash would be parsed as an option.
        id[0] &= 0x7f;
        return Base64.getUrlEncoder().withoutPadding().encodeToString(id);
    }
}
