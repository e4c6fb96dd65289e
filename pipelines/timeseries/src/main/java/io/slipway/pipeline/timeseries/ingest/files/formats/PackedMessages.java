package io.slipway.pipeline.timeseries.ingest.files.formats;

import io.slipway.pipeline.timeseries.ingest.files.formats.EventSorter.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;

/**
 * Messages in a few large arrays. As objects, small messages would need twice the memory, and each garbage collection
 * would visit all of them. Not thread-safe.
 */
final class PackedMessages {
    private static final int BLOCK_BYTES = 256 * 1024;

    /** The number and the two lengths, which precede key and content. */
    private static final int HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;

    /** The memory for the time and place of a message, and for sorting it. */
    private static final int INDEX_BYTES = 48;

    private final List<ByteBuffer> blocks = new ArrayList<>();
    private ByteBuffer block = ByteBuffer.allocate(0);
    private long[] times = new long[64];
    /** The index of the block in the upper half, the position in it in the lower one. */
    private long[] places = new long[64];

    private int count;
    private long memoryBytes;
    private boolean inOrder = true;

    void add(Message message) {
        int size = HEAD_BYTES + message.key().length + message.bytes().length;
        if (block.remaining() < size) {
            memoryBytes += block.remaining();
            block = ByteBuffer.allocate(Math.max(BLOCK_BYTES, size));
            blocks.add(block);
        }
        if (count == times.length) {
            times = Arrays.copyOf(times, count + count / 2);
            places = Arrays.copyOf(places, times.length);
        }
        inOrder &= count == 0 || times[count - 1] <= message.atMs();
        times[count] = message.atMs();
        places[count++] = (long) (blocks.size() - 1) << Integer.SIZE | block.position();
        block.putLong(message.number()).putInt(message.key().length).putInt(message.bytes().length);
        block.put(message.key()).put(message.bytes());
        memoryBytes += size + INDEX_BYTES;
    }

    /** The approximate memory of all messages. */
    long memoryBytes() {
        return memoryBytes;
    }

    /** The messages by time, those with equal times as they were added. No message may be added afterwards. */
    EventSorter.Sorted sorted() {
        IntStream all = IntStream.range(0, count);
        PrimitiveIterator.OfInt order = (inOrder ? all : byTime(all)).iterator();
        return () -> order.hasNext() ? get(order.nextInt()) : null;
    }

    private IntStream byTime(IntStream indexes) {
        return Arrays.stream(indexes.boxed()
                .sorted(Comparator.comparingLong(index -> times[index]))
                .mapToInt(Integer::intValue)
                .toArray());
    }

    private Message get(int index) {
        ByteBuffer from = blocks.get((int) (places[index] >>> Integer.SIZE)).position((int) places[index]);
        long number = from.getLong();
        byte[] key = new byte[from.getInt()];
        byte[] bytes = new byte[from.getInt()];
        from.get(key).get(bytes);
        return new Message(times[index], number, key, bytes);
    }
}
