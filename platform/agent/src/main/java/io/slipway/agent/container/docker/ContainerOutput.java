package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.logs.Mark;
import io.slipway.agent.logs.StreamIndex;
import io.slipway.agent.logs.TaskOutput;
import io.slipway.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a container's output into its sandbox. The engine puts the time before each piece and sends from a whole
 * second on, so pieces that were copied before a restart of agent or engine come again, and are skipped. Blocks; used
 * by one thread.
 */
final class ContainerOutput {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerOutput.class);
    private static final int FLUSH_BYTES = 1 << 16;
    private static final int MAX_TIME_BYTES = 40;

    private final ContainerRecords records;
    private final Stream out;
    private final Stream err;
    private boolean warned;

    ContainerOutput(TaskOutput output, DockerSettings.Limits limits, ContainerRecords records) throws IOException {
        this.records = records;
        JsonNode saved = records.output().orElseGet(Json::object);
        out = new Stream(output.sandbox(), output.streams().get(0), limits, saved.path("out"));
        err = new Stream(output.sandbox(), output.streams().get(1), limits, saved.path("err"));
    }

    /** Creates the files of a container that has not started yet. */
    void create() throws IOException {
        out.create();
        err.create();
        savePosition();
    }

    private void savePosition() throws IOException {
        ObjectNode position = Json.object();
        position.set("out", out.position());
        position.set("err", err.position());
        records.saveOutput(position);
    }

    /** The second from which the engine has to send; a little early, because the streams may overtake each other. */
    long since() {
        return Math.max(0, Math.max(out.last.getEpochSecond(), err.last.getEpochSecond()) - 1);
    }

    /** Copies one response to its end. Returns the number of new pieces. */
    long copy(Frames frames) throws IOException {
        out.repeated = out.countAtLast;
        err.repeated = err.countAtLast;
        out.resuming = true;
        err.resuming = true;
        long pieces = 0;
        try {
            for (Frames.Frame frame = frames.next(); frame != null; frame = frames.next()) {
                pieces += (frame.error() ? err : out).add(frame.bytes()) ? 1 : 0;
                if (!frames.hasMore() || out.buffer.size() + err.buffer.size() >= FLUSH_BYTES) {
                    flush();
                }
            }
        } finally {
            flush();
        }
        return pieces;
    }

    /** A full disk must not affect the task: the output is dropped. */
    private void flush() {
        if (out.buffer.size() + err.buffer.size() == 0) {
            return;
        }
        try {
            out.write();
            err.write();
            savePosition();
        } catch (IOException e) {
            if (!warned) {
                LOG.warn("dropping output of a container: cannot write {}: {}", out.file.file(), e.toString());
            }
            warned = true;
        } finally {
            out.buffer.reset();
            err.buffer.reset();
            out.marks.clear();
            err.marks.clear();
        }
    }

    private static final class Stream {
        private final OutputFile file;
        private final StreamIndex index;
        private final List<Mark> marks = new ArrayList<>();
        private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

        /** The time of the last piece, and how many pieces have had this time. */
        private Instant last;

        private int countAtLast;

        /** Whether the response has only had known pieces so far, and how many with the time {@link #last} follow. */
        private boolean resuming;

        private int repeated;

        /** What the file has beyond the saved position: an agent can end between writing the two. */
        private ByteBuffer ahead;

        Stream(Path sandbox, StreamIndex index, DockerSettings.Limits limits, JsonNode position) {
            this.file = new OutputFile(sandbox.resolve(index.name()), limits.logBytes(), limits.logFiles());
            this.index = index;
            this.last = Instant.ofEpochSecond(
                    position.path("second").asLong(), position.path("nano").asLong());
            this.countAtLast = position.path("count").asInt();
            this.ahead = file.read(position.path("size").asLong(Long.MAX_VALUE), 2 * FLUSH_BYTES);
        }

        void create() throws IOException {
            ahead = ByteBuffer.allocate(0);
            file.append(new byte[0]);
        }

        /** Returns how many bytes from {@code start} on the file has already. The task may have written to it too. */
        private int skipAhead(byte[] piece, int start) {
            int length = Math.min(ahead.remaining(), piece.length - start);
            boolean same = ahead.slice().limit(length).equals(ByteBuffer.wrap(piece, start, length));
            ahead.position(same ? ahead.position() + length : ahead.limit());
            return same ? length : 0;
        }

        /** Returns whether the piece is new. */
        boolean add(byte[] piece) {
            int space = 0;
            while (space < Math.min(piece.length, MAX_TIME_BYTES) && piece[space] != ' ') {
                space++;
            }
            Instant at = last;
            int start = Math.min(piece.length, space + 1);
            try {
                at = OffsetDateTime.parse(new String(piece, 0, space, StandardCharsets.US_ASCII))
                        .toInstant();
            } catch (DateTimeParseException e) {
                start = 0; // the rest of a very long line of a terminal
            }
            if (resuming && (at.isBefore(last) || (at.equals(last) && repeated-- > 0))) {
                return false;
            }
            resuming = false;
            countAtLast = at.equals(last) ? countAtLast + 1 : 1;
            last = at;
            start += skipAhead(piece, start);
            if (start == piece.length) {
                return false;
            }
            buffer.write(piece, start, piece.length - start);
            Instant time = Instant.ofEpochMilli(at.toEpochMilli());
            if (!marks.isEmpty() && marks.get(marks.size() - 1).time().equals(time)) {
                marks.remove(marks.size() - 1);
            }
            marks.add(new Mark(buffer.size(), time, false));
            return true;
        }

        void write() throws IOException {
            if (buffer.size() > 0) {
                index.write(() -> file.append(buffer.toByteArray()), marks);
            }
        }

        ObjectNode position() {
            return Json.object()
                    .put("second", last.getEpochSecond())
                    .put("nano", last.getNano())
                    .put("count", countAtLast)
                    .put("size", file.size() - ahead.remaining());
        }
    }
}
