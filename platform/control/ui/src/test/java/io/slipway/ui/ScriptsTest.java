package io.slipway.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SourceTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the unit tests of the JavaScript modules that need no browser. */
@Needs(Need.NODE)
class ScriptsTest {
    static List<Path> files() throws IOException {
        return SourceTree.files(".test.js");
    }

    @ParameterizedTest
    @MethodSource("files")
    void passInNode(Path file) {
        assertThat(Commands.run("node", "--test", file.toString())).containsPattern("pass [1-9]");
    }
}
