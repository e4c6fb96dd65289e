package io.slipway.systemtests;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.PreviousRelease;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the commands that a release's documentation shows, in the Git history. */
final class DocExamples {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\w*\n(.*?)^ *```$");
    private static final Pattern COMMAND = Pattern.compile("(.* \\| )?(slipway|curl) .*");

    private DocExamples() {}

    /** Each command once, in the order of the pages, without its prompt and its explanation. */
    static List<String> of(PreviousRelease release) {
        String pages = Commands.run(
                "git",
                "-C",
                Checkout.root().toString(),
                "grep",
                "-h",
                "--no-color",
                "--no-line-number",
                "-e",
                "",
                release.commit(),
                "--",
                "README.md",
                "docs/*.md");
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
