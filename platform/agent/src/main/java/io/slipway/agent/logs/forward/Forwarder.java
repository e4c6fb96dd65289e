package io.slipway.agent.logs.forward;

import io.slipway.agent.logs.Line;
import io.slipway.agent.logs.Mark;
import io.slipway.agent.logs.StreamIndex;
import io.slipway.agent.logs.StreamReader;
import io.slipway.agent.logs.TaskOutput;
import io.slipway.agent.logs.TaskOutputs;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each line to one receiver at least once, in the order of its stream. A position advances when the receiver has
 * the lines before it, or when they have been deleted. Blocks; used by one thread.
 */
final class Forwarder {
    private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
    private static final int BATCH_LINES = 2000;
    private static final int BATCH_BYTES = 256 << 10;

    private final TaskOutputs outputs;
    private final Receiver receiver;
    private final ForwardStatus status;
    private final Path file;
    private final Instant since;
    private final Map<String, Long> positions;
    private final Set<StreamIndex> seen = new HashSet<>();
    private final Queue<TaskOutput> deleted = new ConcurrentLinkedQueue<>();

    /** Bytes of each stream whose loss the receiver has not been told yet. */
    private final Map<String, Long> untold = new HashMap<>();

    private final List<Receiver.Entry> batch = new ArrayList<>();
    private final Map<String, Long> batchEnds = new HashMap<>();
    private long batchBytes;
    private @Nullable Progress saved;

    /** @param since when forwarding was switched on; older lines are not sent */
    record Progress(Instant since, Map<String, Long> positions) {}

    /** @param file keeps the progress */
    Forwarder(TaskOutputs outputs, Receiver receiver, ForwardStatus status, Path file, Instant now) {
        this.outputs = outputs;
        this.receiver = receiver;
        this.status = status;
        this.file = file;
        Progress before = TaskOutputs.load(file, Progress.class).orElse(new Progress(now, Map.of()));
        this.since = before.since();
        this.positions = new HashMap<>(before.positions());
        outputs.onDeleted(deleted::add);
    }

    /** Sends some lines of each stream. Returns whether more are waiting. */
    boolean round() throws IOException {
        for (TaskOutput gone = deleted.poll(); gone != null; gone = deleted.poll()) {
            forget(gone);
        }
        List<TaskOutput> all = outputs.all();
        boolean more = false;
        try {
            for (TaskOutput output : all) {
                for (StreamIndex stream : output.streams()) {
                    more |= take(output, stream);
                    if (batch.size() >= BATCH_LINES || batchBytes >= BATCH_BYTES) {
                        flush();
                    }
                }
            }
            flush();
            return more;
        } finally {
            status.waiting(all.stream()
                    .flatMapToLong(output -> output.streams().stream().mapToLong(stream -> waiting(output, stream)))
                    .sum());
        }
    }

    private long waiting(TaskOutput output, StreamIndex stream) {
        Mark last = stream.last();
        long position = positions.getOrDefault(output.key(stream), last.time().isBefore(since) ? last.end() : 0);
        return position > last.end() ? last.end() : last.end() - position;
    }

    /** A stream that cannot be read keeps waiting, and does not hold up the others. */
    private boolean take(TaskOutput output, StreamIndex stream) {
        try {
            if (seen.add(stream) || !output.hasEnded()) {
                stream.look();
            }
            if (waiting(output, stream) == 0) {
                return false;
            }
            try (StreamReader reader = stream.read(output.hasEnded())) {
                return take(output, stream, reader);
            }
        } catch (IOException e) {
            LOG.debug("cannot read {} of {}", stream.name(), output.task(), e);
            return false;
        }
    }

    private boolean take(TaskOutput output, StreamIndex stream, StreamReader reader) throws IOException {
        String key = output.key(stream);
        Long known = positions.get(key);
        // A position beyond the end is from an index that was damaged and made again.
        long position = known == null || known > reader.end() ? reader.positionAt(since) : known;
        List<Line> lines = reader.after(position);
        long start = lines.isEmpty() ? reader.end() : lines.get(0).start();
        if (start > position) {
            status.lost(start - position, stream.name() + " of " + output.task() + " was rotated away or deleted");
            untold.merge(key, start - position, Long::sum);
        }
        positions.put(key, start);
        if (untold.containsKey(key)) {
            batch.add(new Receiver.Entry(
                    output,
                    stream.name(),
                    reader.timeAt(start).time(),
                    "[slipway] " + untold.get(key) + " or more bytes were deleted before they could be forwarded"));
            batchEnds.put(key, start);
        }
        for (Line line : lines.subList(0, Math.min(lines.size(), BATCH_LINES))) {
            if (line.ending() == Line.Ending.UNFINISHED) {
                return false;
            }
            batch.add(new Receiver.Entry(
                    output, stream.name(), reader.timeAt(line.end()).time(), line.text()));
            batchEnds.put(key, line.end());
            batchBytes += line.end() - line.start();
        }
        return batchEnds.getOrDefault(key, start) < reader.end();
    }

    private void flush() throws IOException {
        if (batch.isEmpty()) {
            return;
        }
        try {
            Optional<Receiver.Rejection> rejection = receiver.send(List.copyOf(batch));
            long rejected = Math.min(
                    batch.size(), rejection.map(Receiver.Rejection::lines).orElse(0L));
            rejection.ifPresent(one -> status.lost(
                    batchBytes * rejected / batch.size(),
                    "the receiver rejected " + rejected + " lines: " + one.reason()));
            status.sent(batch.size() - rejected);
            positions.putAll(batchEnds);
            untold.keySet().removeAll(batchEnds.keySet());
        } finally {
            batch.clear();
            batchEnds.clear();
            batchBytes = 0;
        }
    }

    private void forget(TaskOutput output) {
        for (StreamIndex stream : output.streams()) {
            if (waiting(output, stream) > 0) {
                status.lost(waiting(output, stream), "the sandbox of " + output.task() + " was deleted");
            }
            positions.remove(output.key(stream));
            untold.remove(output.key(stream));
            seen.remove(stream);
        }
    }

    /** Lines that were sent since the last successful call are sent again by the next agent process. */
    void save() {
        Progress now = new Progress(since, Map.copyOf(positions));
        try {
            if (!now.equals(saved)) {
                Files.createDirectories(outputs.folder());
                WholeFile.replace(file, JsonCodec.PLAIN.bytes(now));
                saved = now;
            }
        } catch (IOException e) {
            LOG.debug("cannot write {}", file, e); // forwarding matters most when the disk is full
        }
    }
}
