package io.slipway.runtime.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads text files in UTF-8 with or without a byte-order mark, or in UTF-16 or UTF-32 as Windows tools save them. Other
 * encodings must be declared. They are never guessed, because a wrong guess would silently change letters.
 *
 * @param bytesMax larger texts are refused
 * @param declared the encoding of texts without a byte-order mark; UTF-8 if it is empty
 */
public record TextReader(int bytesMax, Optional<Charset> declared) {
    /** The default limit: 16 MiB, the same as for API requests. */
    public static final int BYTES_MAX = 16 * 1024 * 1024;

    /** A reader with the default limit. */
    public TextReader() {
        this(BYTES_MAX, Optional.empty());
    }

    /** A copy with another limit. */
    public TextReader upTo(int bytes) {
        return new TextReader(bytes, declared);
    }

    /** A copy for texts in {@code encoding}; a byte-order mark overrides it. */
    public TextReader in(Charset encoding) {
        return new TextReader(bytesMax, Optional.of(encoding));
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
        archive(bytes).ifPresent(kind -> {
            throw new TextException(name, 0, 0, "this is " + kind + ", not text; save it as text, or unpack it");
        });
        Charset encoding = marked(bytes).or(() -> declared).orElseGet(() -> evident(bytes));
        SourceText written = new SourceText(name, unified(decoded(name, bytes, encoding)));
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

    private static Optional<String> archive(byte[] bytes) {
        if (begins(bytes, 'P', 'K', 3, 4)) {
            return Optional.of("a ZIP archive or an Office document");
        }
        return begins(bytes, 0x1F, 0x8B) ? Optional.of("compressed by gzip") : Optional.empty();
    }

    /** The encoding of the byte-order mark. */
    private static Optional<Charset> marked(byte[] bytes) {
        if (begins(bytes, 0xEF, 0xBB, 0xBF)) {
            return Optional.of(StandardCharsets.UTF_8);
        }
        if (begins(bytes, 0xFF, 0xFE, 0, 0)) {
            return Optional.of(Charset.forName("UTF-32LE"));
        }
        if (begins(bytes, 0, 0, 0xFE, 0xFF)) {
            return Optional.of(Charset.forName("UTF-32BE"));
        }
        if (begins(bytes, 0xFF, 0xFE)) {
            return Optional.of(StandardCharsets.UTF_16LE);
        }
        return begins(bytes, 0xFE, 0xFF) ? Optional.of(StandardCharsets.UTF_16BE) : Optional.empty();
    }

    private static boolean begins(byte[] bytes, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (i >= bytes.length || (bytes[i] & 0xFF) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    /** Detects UTF-16 without a byte-order mark: most characters have a zero byte, always on the same side. */
    private static Charset evident(byte[] bytes) {
        int[] zeros = new int[2];
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == 0) {
                zeros[i % 2]++;
            }
        }
        int most = bytes.length / 4;
        if (bytes.length % 2 == 1 || zeros[0] + zeros[1] <= most || (zeros[0] > 0 && zeros[1] > 0)) {
            return StandardCharsets.UTF_8;
        }
        return zeros[0] > 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    private static String decoded(String name, byte[] bytes, Charset encoding) {
        CharsetDecoder decoder = encoding.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate((int) Math.ceil(bytes.length * (double) decoder.maxCharsPerByte()));
        CoderResult result = decoder.decode(in, out, true);
        if (!result.isError()) {
            result = decoder.flush(out);
        }
        if (result.isError()) {
            throw undecodable(name, bytes, in.position(), encoding);
        }
        return out.flip().toString();
    }

    /** Removes the byte-order mark and converts line ends to {@code \n}. */
    private static String unified(String decoded) {
        String text = decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
        return text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n").replace('\r', '\n');
    }

    private static TextException undecodable(String name, byte[] bytes, int at, Charset encoding) {
        String before = unified(new String(bytes, 0, at, encoding));
        int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
        int column = before.length() - before.lastIndexOf('\n');
        String cause = String.format(Locale.ROOT, "the byte 0x%02X is not %s", bytes[at], encoding.name());
        if (encoding.equals(StandardCharsets.UTF_8)) {
            String letter = new String(bytes, at, 1, Charset.forName("windows-1252"));
            cause += Character.isLetter(letter.charAt(0)) ? " (in windows-1252 it is '" + letter + "')" : "";
        }
        return new TextException(name, line, column, cause + "; save the file as UTF-8");
    }
}
