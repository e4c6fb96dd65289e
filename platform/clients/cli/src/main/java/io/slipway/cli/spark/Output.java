package io.slipway.cli.spark;

import io.slipway.client.ClientException;
import io.slipway.client.Spark;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/** Reads the output of a driver or an executor, from the beginning. */
final class Output {
    private final Spark spark;
    private final String id;
    private final OptionalInt executor;
    private final String stream;
    private long offset;

    Output(Spark spark, String id, OptionalInt executor, String stream) {
        this.spark = spark;
        this.id = id;
        this.executor = executor;
        this.stream = stream;
    }

    /** Everything that was added since the last call. */
    String more() {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        byte[] piece = spark.log(id, executor, stream, offset);
        while (piece.length > 0) {
            read.writeBytes(piece);
            offset += piece.length;
            piece = spark.log(id, executor, stream, offset);
        }
        return read.toString(StandardCharsets.UTF_8);
    }

    /** As {@link #more}, but nothing if the output does not exist yet. */
    String moreIfAny() {
        try {
            return more();
        } catch (ClientException e) {
            if (e.status() == 404) {
                return "";
            }
            throw e;
        }
    }

    /** Begins again, because the driver has a new task. */
    void restart() {
        offset = 0;
    }
}
