package io.slipway.cli.spark;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Progress;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Spark;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.text.Format;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Uploads files of this machine to the Spark service. Files that it has already are not sent again. */
record Upload(Spark spark, Terminal terminal) {
    private static final int PIECE_BYTES = 4 * 1024 * 1024;
    private static final double MEBIBYTE = 1024 * 1024;

    /** Whether the text is the address of a file that agents can fetch, not a path on this machine. */
    static boolean isAddress(String file) {
        return file.matches("(?i)(https?|file|local):.*");
    }

    /**
     * The file on this machine.
     *
     * @throws CommandException if there is none
     */
    static Path local(String file) {
        Path path = Path.of(file);
        if (!Files.isRegularFile(path)) {
            throw CommandException.usage("there is no file " + file + "."
                    + (file.matches("[a-z0-9]+:.*")
                            ? " Agents can fetch addresses with http:, https:, file: and local:."
                            : ""));
        }
        return path;
    }

    /** The addresses from which agents get the files. Paths on this machine are uploaded. */
    List<String> addresses(List<String> files) {
        return files.stream()
                .map(file -> isAddress(file) ? file : send(local(file)))
                .toList();
    }

    /**
     * The same for files that Spark fetches itself: with any scheme, and possibly with {@code #NAME} at the end.
     */
    List<String> forSpark(List<String> files) {
        return files.stream()
                .map(file -> {
                    String path = file.replaceFirst("#[^/#]*$", "");
                    return file.matches("[A-Za-z][A-Za-z0-9+.-]*:/.*")
                            ? file
                            : send(local(path)) + file.substring(path.length());
                })
                .toList();
    }

    private String send(Path path) {
        try (Progress progress = terminal.progress()) {
            long size = Files.size(path);
            String hash = Sha256.of(path);
            Spark.Upload known = spark.file(hash);
            long offset = known.received();
            if (!known.complete()) {
                try (InputStream in = Files.newInputStream(path)) {
                    in.skipNBytes(offset);
                    byte[] piece = in.readNBytes(PIECE_BYTES);
                    do { // an empty file has one piece
                        spark.upload(hash, offset, size, piece);
                        offset += piece.length;
                        progress.show("Uploading " + path.getFileName() + ": " + Format.mebibytes(offset / MEBIBYTE)
                                + " of " + Format.mebibytes(size / MEBIBYTE));
                        piece = in.readNBytes(PIECE_BYTES);
                    } while (piece.length > 0);
                }
            }
            String name = URLEncoder.encode(String.valueOf(path.getFileName()), StandardCharsets.UTF_8);
            return known.address() + name.replace("+", "%20");
        } catch (IOException e) {
            throw new CommandException("cannot read " + path + ": " + e.getMessage() + ".");
        }
    }
}
