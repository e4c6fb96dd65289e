package io.slipway.runtime.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @TempDir
    Path temp;

    @Test
    void deletesTheContentButNotTheTargetsOfLinks() throws IOException {
        Path kept =
                Files.writeString(Files.createDirectory(temp.resolve("kept")).resolve("file"), "kept");
        Path root =
                Files.createDirectories(temp.resolve("root/a/b")).getParent().getParent();
        Files.writeString(root.resolve("a/b/file"), "x");
        Files.createSymbolicLink(root.resolve("a/link"), kept.getParent());
        Files.createSymbolicLink(root.resolve("dangling"), temp.resolve("nowhere"));

        FileTree.delete(root);

        assertThat(root).doesNotExist();
        assertThat(kept).hasContent("kept");
    }

    @Test
    void ignoresMissingPaths() throws IOException {
        FileTree.delete(temp.resolve("nothing"));

        assertThat(FileTree.deepestFirst(temp.resolve("nothing"))).isEmpty();
    }
}
