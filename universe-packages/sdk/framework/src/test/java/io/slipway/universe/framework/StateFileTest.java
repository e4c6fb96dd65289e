package io.slipway.universe.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {
    @TempDir
    Path folder;

    /** A number in decimal digits. */
    private static final class Digits implements StateFile.Format<Integer> {
        @Override
        public Integer empty() {
            return 0;
        }

        @Override
        public String withoutFile() {
            return "it counts from 0";
        }

        @Override
        public Integer read(byte[] bytes) {
            return Integer.valueOf(new String(bytes, StandardCharsets.UTF_8));
        }

        @Override
        public byte[] bytes(Integer state) {
            return state.toString().getBytes(StandardCharsets.UTF_8);
        }
    }

    private StateFile<Integer> file() {
        return new StateFile<>(folder.resolve("data"), "count", new Digits());
    }

    @Test
    void replacesTheStateAndKeepsItPrivate() throws IOException {
        assertThat(file().read()).isZero();
        Files.writeString(folder.resolve("data/count.part"), "half of an interrupted wri");
        file().write(7);
        file().write(8);

        assertThat(file().read()).isEqualTo(8);
        assertThat(folder.resolve("data")).isDirectoryContaining("glob:**/count");
        assertThat(folder.resolve("data/count.part")).doesNotExist();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("data/count"))))
                .isEqualTo("rw-------");
    }

    @Test
    void saysWhatHappensWithoutADamagedFile() throws IOException {
        StateFile<Integer> file = file();
        Files.writeString(folder.resolve("data/count"), "x");
        assertThatThrownBy(file::read)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("data/count")
                .hasMessageContaining("Move it away to start with an empty state: it counts from 0");
        assertThat(folder.resolve("data/count")).hasContent("x");
    }
}
