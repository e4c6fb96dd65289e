package io.slipway.pipeline.timeseries.query.promql;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.slipway.pipeline.timeseries.http.Response;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.xerial.snappy.Snappy;

/**
 * Writes {@code prometheus.ReadResponse} as one block of Snappy, piece by piece. A block is its length and
 * then elements that only refer backwards, so the elements of separately compressed pieces can follow each other.
 *
 * @param results the series of each query
 */
record RemoteReadAnswer(List<List<RemoteReadSeries>> results) implements Response.Body {
    private static final int PIECE_BYTES = 64 * 1024;

    @Override
    public void writeTo(OutputStream target) throws IOException {
        CodedOutputStream length = CodedOutputStream.newInstance(target);
        length.writeUInt32NoTag(
                results.stream().mapToInt(result -> fieldSize(size(result))).sum());
        length.flush();
        CodedOutputStream out = CodedOutputStream.newInstance(new Elements(target), PIECE_BYTES);
        for (List<RemoteReadSeries> result : results) {
            beginField(out, 1, size(result));
            for (RemoteReadSeries series : result) {
                beginField(out, 1, series.size());
                series.writeTo(out);
            }
        }
        out.flush();
    }

    private static int size(List<RemoteReadSeries> result) {
        return result.stream().mapToInt(series -> fieldSize(series.size())).sum();
    }

    /** The bytes of a field with a message of {@code size} bytes. */
    static int fieldSize(int size) {
        return 1 + CodedOutputStream.computeUInt32SizeNoTag(size) + size;
    }

    static void beginField(CodedOutputStream out, int number, int size) throws IOException {
        out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(size);
    }

    private static final class Elements extends FilterOutputStream {
        Elements(OutputStream target) {
            super(target);
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            byte[] block = new byte[Snappy.maxCompressedLength(length)];
            int end = Snappy.compress(bytes, offset, length, block, 0);
            int start = CodedOutputStream.computeUInt32SizeNoTag(length);
            out.write(block, start, end - start);
        }
    }
}
