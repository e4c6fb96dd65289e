package io.slipway.runtime.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the bytes of a user's file into text. They are UTF-8, unless a byte-order mark names UTF-16 or UTF-32. Nothing
 * is guessed, because a wrong guess would silently change letters.
 *
 * @param bytesMax larger texts are refused
 */
public record TextReader(int bytesMax) {
    /** The default limit is 16 MiB, the same as for API requests. */
    public static final int BYTES_MAX = 16 * 1024 * 1024;

    /** Creates a reader with the default limit. */
    public TextReader() {
        this(BYTES_MAX);
    }

    /**
     * Converts a stream of any length to UTF-8 without a byte-order mark. Bytes that should already be UTF-8 are not
     * checked, so that the caller can refuse single lines.
     *
     * @param declared the encoding unless a byte-order mark names another; null stands for UTF-8
     */
    public static BufferedInputStream toUtf8(InputStream bytes, @Nullable Charset declared) throws IOException {
        BOMInputStream in = withoutMark(bytes);
        Charset encoding = encoding(in, Objects.requireNonNullElse(declared, StandardCharsets.UTF_8));
        InputStream utf8 = encoding.equals(StandardCharsets.UTF_8)
                ? in
                : ReaderInputStream.builder()
                        .setReader(new InputStreamReader(in, encoding))
                        .setCharset(StandardCharsets.UTF_8)
                        .get();
        return new BufferedInputStream(utf8, 1 << 16);
    }

    private static BOMInputStream withoutMark(InputStream bytes) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get();
    }

    private static Charset encoding(BOMInputStream in, Charset unmarked) throws IOException {
        return in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : unmarked;
    }

    /** @throws TextException if the file cannot be read or is not text */
    public SourceText read(Path file) {
        String name = EscapedText.line(file.toString());
        if (Files.isDirectory(file)) {
            throw new TextException(name, 0, 0, "this is a folder; name a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(name, in);
        } catch (IOException e) {
            throw new TextException(name, 0, 0, reason(e));
        }
    }

    /**
     * Reads to the end, or slightly beyond the limit; does not close the stream.
     *
     * @param name the name of the text, for messages
     * @throws TextException if it cannot be read or is not text
     */
    public SourceText read(String name, InputStream in) {
        try {
            return read(name, in.readNBytes(bytesMax + 1));
        } catch (IOException e) {
            throw new TextException(name, 0, 0, reason(e));
        }
    }

    /**
     * Decodes {@code bytes}.
     *
     * @param name the name of the text, for messages
     * @throws TextException if it is not text
     */
    public SourceText read(String name, byte[] bytes) {
        if (bytes.length > bytesMax) {
            throw new TextException(
                    name, 0, 0, String.format(Locale.ROOT, "larger than the limit of %,d bytes", bytesMax));
        }
        String start = new String(bytes, 0, Math.min(4, bytes.length), StandardCharsets.ISO_8859_1);
        if (start.equals("PK\003\004") || start.startsWith("\037\213")) {
            String kind = start.startsWith("PK") ? "a ZIP archive or an Office document" : "compressed by gzip";
            throw new TextException(name, 0, 0, "this is " + kind + ", not text; save it as text, or unpack it");
        }
        SourceText written;
        try (BOMInputStream in = withoutMark(new ByteArrayInputStream(bytes))) {
            written = decode(name, encoding(in, StandardCharsets.UTF_8), in.readAllBytes());
        } catch (IOException e) {
            throw new TextException(name, 0, 0, reason(e));
        }
        int nul = written.text().indexOf('\0');
        if (nul >= 0) {
            throw written.wrongAt(nul, "a NUL character, which is not text; save the file as text in UTF-8");
        }
        return written;
    }

    private static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "there is no such file";
        }
        if (e instanceof AccessDeniedException) {
            return "this user may not read it";
        }
        String reason = e instanceof FileSystemException known ? known.getReason() : e.getMessage();
        return "it cannot be read" + (reason == null ? "" : ": " + reason);
    }

    private static SourceText decode(String name, Charset encoding, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = encoding.newDecoder().decode(in, out, true);
        SourceText text =
                new SourceText(name, out.flip().toString().replace("\r\n", "\n").replace('\r', '\n'));
        if (result.isError()) {
            String cause = String.format(Locale.ROOT, "the byte 0x%02X is not %s", in.get(), encoding);
            throw text.wrongAt(text.text().length(), cause + "; save the file as UTF-8");
        }
        return text;
    }
}
