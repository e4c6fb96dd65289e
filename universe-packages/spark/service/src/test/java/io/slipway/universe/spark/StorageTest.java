package io.slipway.universe.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.framework.StateFile;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.Executor;
import io.slipway.universe.spark.application.Profile;
import io.slipway.universe.spark.application.SavedApplication;
import io.slipway.universe.spark.application.Wanted;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.DriverSize;
import io.slipway.universe.spark.driver.Submission;
import io.slipway.universe.spark.http.UploadException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state file and the uploaded files. */
class StorageTest {
    @TempDir
    Path folder;

    private static SavedState state() {
        Profile profile = new Profile(0, 1, 1024, 1408);
        ApplicationSpec spec = new ApplicationSpec(
                "a",
                "word \"count\"",
                "ann",
                "spark://x@h:1",
                "http://h:4040",
                "d",
                3,
                0,
                List.of("-Da=b c"),
                Map.of("K", "v"),
                Map.of("zone", "a"),
                null);
        Executor executor = new Executor(
                7, profile, "a.7", "agent", "h", Executor.State.DRAINING, false, 12, null, "message", false);
        return new SavedState(
                SavedState.VERSION,
                "framework-1",
                List.of(new SavedApplication(spec, List.of(new Wanted(profile, 2)), List.of(executor), 8, 1, 0, "")),
                List.of(new Driver(
                        "d",
                        new Submission("http://h/a.jar", "a.Main", List.of("x y"), Map.of("spark.a", "b"), Map.of()),
                        new DriverSize(0.5, 1024, 1408),
                        Driver.State.RELAUNCHING,
                        3,
                        "d.3",
                        "agent",
                        "h",
                        false,
                        1,
                        2,
                        3,
                        137,
                        "why")));
    }

    @Test
    void readsWhatItHasWritten() throws Exception {
        StateFile<SavedState> file = SavedStateFormat.file(folder);
        assertThat(file.read()).isEqualTo(SavedState.EMPTY);
        file.write(state());
        file.write(state());

        assertThat(SavedStateFormat.file(folder).read()).isEqualTo(state());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("spark.json"))))
                .isEqualTo("rw-------");
    }

    /** {@code state-1.json} was written by the version that had a state file of its own. */
    @Test
    void readsTheFileOfAnEarlierVersion() throws Exception {
        try (InputStream file = StorageTest.class.getResourceAsStream("/state-1.json")) {
            Files.copy(Objects.requireNonNull(file), folder.resolve("spark.json"));
        }
        assertThat(SavedStateFormat.file(folder).read()).isEqualTo(state());
    }

    @Test
    void refusesADamagedFile() throws Exception {
        Files.writeString(folder.resolve("spark.json"), "{\"version\":1,");
        assertThatThrownBy(() -> SavedStateFormat.file(folder).read())
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("spark.json")
                .hasMessageContaining("Move it away");
        Files.writeString(folder.resolve("spark.json"), "{\"version\":9,\"applications\":[],\"drivers\":[]}");
        assertThatThrownBy(() -> SavedStateFormat.file(folder).read()).hasMessageContaining("unknown version 9");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String hash(String text) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes(text)));
    }

    @Test
    void joinsThePiecesOfAFile() throws Exception {
        FileStore files = new FileStore(folder, 100, hash -> false);
        String hash = hash("hello world");

        assertThat(files.add(hash, 0, 11, bytes("hello "))).isFalse();
        assertThat(files.received(hash)).isEqualTo(6);
        assertThatThrownBy(() -> files.add(hash, 3, 11, bytes("x")))
                .isInstanceOf(UploadException.class)
                .hasMessageContaining("6 bytes have arrived");
        assertThat(files.find(hash)).isEmpty();
        assertThat(files.add(hash, 6, 11, bytes("world"))).isTrue();
        assertThat(files.find(hash)).hasValueSatisfying(file -> assertThat(file).hasContent("hello world"));
    }

    @Test
    void refusesAFileWithAnotherHash() throws Exception {
        FileStore files = new FileStore(folder, 100, hash -> false);
        String hash = hash("hello");
        assertThatThrownBy(() -> files.add(hash, 0, 5, bytes("hallo"))).hasMessageContaining("expected " + hash);
        assertThat(files.received(hash)).isZero();
        assertThat(files.add(hash, 0, 5, bytes("hello"))).isTrue();
    }

    @Test
    void unusedFilesMakeRoom() throws Exception {
        String needed = hash("needed");
        FileStore files = new FileStore(folder, 18, needed::equals);
        files.add(needed, 0, 6, bytes("needed"));
        files.add(hash("first1"), 0, 6, bytes("first1"));
        files.add(hash("second"), 0, 6, bytes("second"));
        assertThat(files.find(hash("first1"))).as("used again").isPresent();

        files.add(hash("third3"), 0, 6, bytes("third3"));

        assertThat(files.find(hash("second"))).isEmpty();
        assertThat(files.find(hash("first1"))).isPresent();
        assertThat(files.find(needed)).isPresent();
        assertThatThrownBy(() -> files.add(hash("x"), 0, 13, bytes("x"))).hasMessageContaining("node.disk");
    }
}
