package io.slipway.systemtests;

import io.slipway.testing.PreviousRelease;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the commands that a release's documentation shows, in the Git history. */
final class DocExamples {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\w*\n(.*?)^ *```$");
    private static final Pattern COMMAND = Pattern.compile("(.* \\| )?(slipway|curl) .*");

    private DocExamples() {}

    /**
     * Each command once, in the order of the pages, without its prompt and its explanation. The steps of a guide build
     * on each other, so those that {@link GuidesSystemTest} follows are not among them.
     */
    static List<String> of(PreviousRelease release) {
        String pages = release.files("README.md", "docs").stream()
                .filter(file -> file.endsWith(".md") && !GuidesSystemTest.REPLAYED.contains(file))
                .map(release::read)
                .collect(Collectors.joining("\n"));
        return BLOCK.matcher(pages)
                .results()
                .flatMap(block ->
                        block.group(1).replaceAll("( *\\\\|(?<= '))\n *", " ").lines())
                .map(line -> line.strip()
                        .replaceFirst("^\\$ ", "")
                        .replaceFirst("( {2}| # ).*", "")
                        .replace("./slipway ", "slipway "))
                .filter(COMMAND.asMatchPredicate())
                .distinct()
                .toList();
    }
}
