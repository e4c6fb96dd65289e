package io.slipway.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextReaderTest {
    private static final String TEXT = "name = Köln\nlevel = 3\n";

    private final TextReader reader = new TextReader();

    private String read(byte[] bytes) {
        return reader.read("a.conf", bytes).text();
    }

    private static byte[] bytes(String text, String encoding) {
        return text.getBytes(Charset.forName(encoding));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void usesTheByteOrderMark(String encoding) throws IOException {
        byte[] marked = bytes("\uFEFF" + TEXT, encoding);
        assertThat(read(marked)).isEqualTo(TEXT);
        assertThat(TextReader.toUtf8(new ByteArrayInputStream(marked), StandardCharsets.ISO_8859_1)
                        .readAllBytes())
                .isEqualTo(bytes(TEXT, "UTF-8"));
    }

    @Test
    void readsUtf8WithoutAByteOrderMark() {
        assertThat(read(bytes(TEXT, "UTF-8"))).isEqualTo(TEXT);
        assertThat(read(bytes("1", "UTF-8"))).isEqualTo("1");
        assertThat(read(new byte[0])).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void refusesUtf16WithoutAByteOrderMark(String encoding) {
        assertThatThrownBy(() -> read(bytes("a = b\n", encoding)))
                .hasMessageStartingWith("a.conf:1:")
                .hasMessageEndingWith("save the file as text in UTF-8");
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, 10 € für Köln", "UTF-16LE, x🚢"})
    void convertsAStreamInADeclaredEncoding(String encoding, String piece) throws IOException {
        String text = piece.repeat(20_000);
        assertThat(TextReader.toUtf8(new ByteArrayInputStream(bytes(text, encoding)), Charset.forName(encoding))
                        .readAllBytes())
                .isEqualTo(bytes(text, "UTF-8"));
    }

    @Test
    void normalisesLineEnds() {
        assertThat(read(bytes("a\r\nb\rc\n\r\n", "UTF-8"))).isEqualTo("a\nb\nc\n\n");
    }

    @Test
    void reportsTheInvalidByteInsteadOfGuessingTheEncoding() {
        assertThatThrownBy(() -> read(bytes("level = 3\r\nname = Köln\r\n", "windows-1252")))
                .isInstanceOf(TextException.class)
                .hasMessage("a.conf:2:9: the byte 0xF6 is not UTF-8; save the file as UTF-8");
    }

    @Test
    void refusesBinaryFiles() {
        assertThatThrownBy(() -> read(bytes("a = b\nc = \0\n", "UTF-8"))).hasMessageStartingWith("a.conf:2:5: a NUL");
        assertThatThrownBy(() -> read(new byte[] {'P', 'K', 3, 4, 0, 0})).hasMessageContaining("ZIP archive");
        assertThatThrownBy(() -> read(new byte[] {0x1F, (byte) 0x8B, 8})).hasMessageContaining("gzip");
        assertThatThrownBy(() -> read(new byte[] {(byte) 0xFF, (byte) 0xFE, 'a', 0, 'b'}))
                .hasMessage("a.conf:1:2: the byte 0x62 is not UTF-16LE; save the file as UTF-8");
    }

    @Test
    void limitsTheSize() {
        TextReader small = new TextReader(1000);
        InputStream endless = new InputStream() {
            private int read;

            @Override
            public int read() {
                assertThat(++read).isLessThan(5000);
                return 'x';
            }
        };

        assertThatThrownBy(() -> small.read("a.conf", endless))
                .hasMessage("a.conf: larger than the limit of 1,000 bytes");
        assertThat(small.read("a.conf", new ByteArrayInputStream(bytes("x".repeat(1000), "UTF-8")))
                        .text())
                .hasSize(1000);
    }

    @Test
    void findsUnusualSpaces() {
        assertThat(new SourceText("a.yaml", "# a\tb\na: 1\n  # \u00a0\nb: 2 \n").unusualSpace())
                .isEmpty();
        assertThat(new SourceText("a.yaml", "a:\n\tb: 2\n").unusualSpace().orElseThrow())
                .hasMessage("a.yaml:2:1: a tab; write ordinary spaces");
        assertThat(new SourceText("a.yaml", "a:\u00a0'#'\n").unusualSpace().orElseThrow())
                .hasMessage("a.yaml:1:3: no-break space (U+00A0); write ordinary spaces");
    }

    @Test
    void explainsWhyAFileCannotBeRead(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "\uFEFFa\r\n");

        assertThat(reader.read(file)).isEqualTo(new SourceText(file.toString(), "a\n"));
        assertThatThrownBy(() -> reader.read(folder.resolve("b.txt")))
                .hasMessage(folder.resolve("b.txt") + ": there is no such file");
        assertThatThrownBy(() -> reader.read(folder)).hasMessage(folder + ": this is a folder; name a file");
        assertThatThrownBy(() -> reader.read(file.resolve("c")))
                .hasMessageStartingWith(file.resolve("c") + ": it cannot be read")
                .hasMessageNotContaining("Exception");
        assertThatThrownBy(() -> reader.read("standard input", new InputStream() {
                    @Override
                    public int read() throws IOException {
                        throw new IOException("Stream closed");
                    }
                }))
                .hasMessage("standard input: it cannot be read: Stream closed");
    }
}
