package io.slipway.pipeline.timeseries.ingest.files.formats;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts messages by time; the order of messages with equal times is kept. Messages that do not fit in memory are
 * written to sorted temporary files, which are merged at the end, so input can have any size. Call {@link #add} for all
 * messages, then {@link #sorted}. Not thread-safe.
 */
public final class EventSorter implements Closeable {
    /**
     * A message with its time.
     *
     * @param number its position in the input
     * @param key the key of the message in Kafka
     */
    public record Message(long atMs, long number, byte[] key, byte[] bytes) {}

    private final long maxBytes;
    private final Path folder;
    private PackedMessages memory = new PackedMessages();
    private final List<MessageFile> files = new ArrayList<>();

    /**
     * @param folder for temporary files, which {@link #close} deletes
     * @param maxBytes the memory for messages; beyond it, they are written to a file
     */
    public EventSorter(Path folder, long maxBytes) {
        this.folder = folder;
        this.maxBytes = maxBytes;
    }

    /** Adds a message. */
    public void add(Message message) throws IOException {
        memory.add(message);
        if (memory.memoryBytes() >= maxBytes) {
            spill();
        }
    }

    /** Returns all messages in order. Must be called once, after the last {@link #add}. */
    public Sorted sorted() throws IOException {
        if (files.isEmpty()) {
            return memory.sorted();
        }
        // Files contain earlier messages, so for equal times the run with the lower index comes first, and memory last.
        var runs = new ArrayList<Run>();
        for (MessageFile file : files) {
            runs.add(new Run(runs.size(), file));
        }
        runs.add(new Run(runs.size(), memory.sorted()));
        return new Merge(runs);
    }

    @Override
    public void close() throws IOException {
        for (MessageFile file : files) {
            file.close();
        }
    }

    private void spill() throws IOException {
        var file = new MessageFile(folder);
        files.add(file);
        file.write(memory.sorted());
        memory = new PackedMessages();
    }

    /** An iterator over sorted messages. */
    @FunctionalInterface
    public interface Sorted {
        /** The next message, or null after the last. */
        @Nullable
        Message next() throws IOException;
    }

    private static final class Run implements Comparable<Run> {
        private final int index;
        private final Sorted messages;
        private @Nullable Message head;

        Run(int index, Sorted messages) {
            this.index = index;
            this.messages = messages;
        }

        @Override
        public int compareTo(Run other) {
            int byTime = Long.compare(head().atMs(), other.head().atMs());
            return byTime != 0 ? byTime : Integer.compare(index, other.index);
        }

        Message head() {
            if (head == null) {
                throw new IllegalStateException("this run has ended");
            }
            return head;
        }

        boolean advance() throws IOException {
            head = messages.next();
            return head != null;
        }
    }

    /** Stays with a run as long as it has the earliest message: most inputs are nearly sorted. */
    private static final class Merge implements Sorted {
        private final PriorityQueue<Run> others = new PriorityQueue<>();
        private @Nullable Run earliest;

        Merge(List<Run> runs) throws IOException {
            for (Run run : runs) {
                if (run.advance()) {
                    others.add(run);
                }
            }
            earliest = others.poll();
        }

        @Override
        public @Nullable Message next() throws IOException {
            Run run = earliest;
            if (run == null) {
                return null;
            }
            Message message = run.head();
            if (!run.advance()) {
                earliest = others.poll();
            } else if (!others.isEmpty() && others.element().compareTo(run) < 0) {
                earliest = others.remove();
                others.add(run);
            }
            return message;
        }
    }
}
