package io.slipway.agent.container;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads {@code /etc/resolv.conf}. Blocks. */
public final class ResolverFile {
    private ResolverFile() {}

    /** The values of the lines whose keyword matches a pattern; none without the file. */
    public static List<String> values(String keyword) throws IOException {
        Path file = Path.of("/etc/resolv.conf");
        return !Files.isReadable(file)
                ? List.of()
                : Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                        .map(line -> line.replaceFirst("[#;].*", "").strip().split("\\s+", -1))
                        .filter(words -> words[0].matches(keyword))
                        .flatMap(words -> Stream.of(words).skip(1))
                        .filter(value -> !value.equals("."))
                        .toList();
    }
}
