package io.slipway.pipeline.timeseries.ingest.files.formats;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Converts text in any Unicode encoding to UTF-8 without a byte order mark. */
public final class Unicode {
    private Unicode() {}

    /**
     * Returns {@code in} as UTF-8. Detects its encoding by the byte order mark, or by the zeros of UTF-16 in English
     * text.
     */
    public static BufferedInputStream utf8(InputStream in) throws IOException {
        var buffered = new BufferedInputStream(in, 1 << 16);
        buffered.mark(8);
        byte[] start = buffered.readNBytes(4);
        buffered.reset();
        int first = start.length < 2 ? -1 : ((start[0] & 0xFF) << 8) | (start[1] & 0xFF);
        if (first == 0xFEFF || first == 0xFFFE) {
            buffered.skipNBytes(2);
            return converted(buffered, first == 0xFEFF ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        }
        if (first == 0xEFBB && start.length > 2 && (start[2] & 0xFF) == 0xBF) {
            buffered.skipNBytes(3);
        } else if (start.length == 4 && start[1] == 0 && start[3] == 0) {
            return converted(buffered, StandardCharsets.UTF_16LE);
        } else if (start.length == 4 && start[0] == 0 && start[2] == 0) {
            return converted(buffered, StandardCharsets.UTF_16BE);
        }
        return buffered;
    }

    /** Returns {@code in}, which has an encoding that it does not tell, as UTF-8. */
    public static BufferedInputStream utf8(InputStream in, Charset charset) throws IOException {
        return utf8(converted(in, charset));
    }

    private static BufferedInputStream converted(InputStream in, Charset charset) {
        return new BufferedInputStream(new Converted(new InputStreamReader(in, charset)), 1 << 16);
    }

    /** Converts the text of a reader to UTF-8. */
    private static final class Converted extends InputStream {
        private final Reader reader;
        private final char[] chars = new char[8192];
        private final ByteArrayOutputStream written = new ByteArrayOutputStream(1 << 14);
        /** Keeps half of a surrogate pair at the end of a buffer. */
        private final Writer writer = new OutputStreamWriter(written, StandardCharsets.UTF_8);

        private byte[] buffer = new byte[0];
        private int at;

        Converted(Reader reader) {
            this.reader = reader;
        }

        @Override
        public int read() throws IOException {
            return fill() ? buffer[at++] & 0xFF : -1;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, buffer.length - at);
            System.arraycopy(buffer, at, to, offset, count);
            at += count;
            return count;
        }

        /** Whether there is another byte. */
        private boolean fill() throws IOException {
            while (at == buffer.length) {
                int count = reader.read(chars);
                if (count < 0) {
                    return false;
                }
                writer.write(chars, 0, count);
                writer.flush();
                buffer = written.toByteArray();
                written.reset();
                at = 0;
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
