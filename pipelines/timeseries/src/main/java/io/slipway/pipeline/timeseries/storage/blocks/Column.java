package io.slipway.pipeline.timeseries.storage.blocks;

/**
 * The format of the whole numbers of several chunks. For each chunk it has the first number, the greatest common
 * divisor of the steps, and a typical step. What each step differs from that is small, or 0 for regular times. These
 * differences are compressed byte by byte: first all lowest bytes, and so on. Overflows cancel out.
 */
final class Column {
    private Column() {}

    /**
     * @param numbers are overwritten
     * @param ends for each chunk, the index after its last number
     */
    static void write(long[] numbers, int[] ends, ByteWriter out) {
        var starts = new ByteWriter();
        long before = 0;
        int from = 0;
        for (int to : ends) {
            starts.signed(numbers[from] - before);
            before = numbers[from];
            if (to - from > 1) {
                reduce(numbers, from, to, starts);
            }
            numbers[from] = 0;
            from = to;
        }
        long bits = 0;
        for (long number : numbers) {
            bits |= number;
        }
        int width = (Long.SIZE - Long.numberOfLeadingZeros(bits) + 7) / 8;
        out.compressed(starts.toArray()).count(width);
        for (int place = 0; place < width; place++) {
            out.compressedNumbers(bytesAt(numbers, 8 * place));
        }
    }

    private static byte[] bytesAt(long[] numbers, int shift) {
        var bytes = new byte[numbers.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (numbers[i] >>> shift);
        }
        return bytes;
    }

    private static void reduce(long[] numbers, int from, int to, ByteWriter starts) {
        long unit = 0;
        for (int i = to - 1; i > from; i--) {
            numbers[i] -= numbers[i - 1];
            if (unit != 1 && numbers[i] != unit) {
                unit = numbers[i] == Long.MIN_VALUE ? 1 : commonDivisor(Math.abs(numbers[i]), unit);
            }
        }
        unit = Math.max(1, unit);
        long step = median(numbers[from + 1], numbers[(from + to) / 2], numbers[to - 1]);
        long typical = step / unit;
        starts.count(unit).signed(typical);
        for (int i = from + 1; i < to; i++) {
            long units = unit == 1 ? numbers[i] : numbers[i] == step ? typical : numbers[i] / unit;
            numbers[i] = ByteWriter.zigzag(units - typical);
        }
    }

    private static long commonDivisor(long a, long b) {
        return b == 0 ? a : commonDivisor(b, a % b);
    }

    private static long median(long a, long b, long c) {
        return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
    }

    /** The numbers of consecutive chunks, which are at {@code from} to {@code to}, exclusive. */
    static long[] read(int[] ends, int from, int to, ByteReader in) {
        var starts = new ByteReader(in.compressed());
        var numbers = new long[to - from];
        int width = in.size();
        for (int place = 0; place < width; place++) {
            addBytes(numbers, in.compressed(), from, 8 * place);
        }
        long first = 0;
        for (int chunk = 0, start = 0; start < to; start = ends[chunk++]) {
            first += starts.signed();
            boolean hasSteps = ends[chunk] - start > 1;
            long unit = hasSteps ? starts.count() : 0;
            long typical = hasSteps ? starts.signed() : 0;
            if (start >= from) {
                numbers[start - from] = first;
                expand(numbers, start - from, ends[chunk] - from, unit, typical);
            }
        }
        return numbers;
    }

    private static void addBytes(long[] numbers, byte[] bytes, int from, int shift) {
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] |= (bytes[from + i] & 0xFFL) << shift;
        }
    }

    private static void expand(long[] numbers, int from, int to, long unit, long typical) {
        long number = numbers[from];
        for (int i = from + 1; i < to; i++) {
            number += (ByteReader.unzigzag(numbers[i]) + typical) * unit;
            numbers[i] = number;
        }
    }
}
