package io.slipway.node.deploy;

import io.slipway.client.json.Json;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.testing.Checkout;
import io.slipway.testing.GeneratedFile;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plans, the JSON and the exit codes of examples stay as they were recorded. */
@SlowTest
class RecordedPlansTest {
    private static final String SCRIPT = "platform/node/src/test/resources/recorded-plans.txt";
    private static final Pattern STEP =
            Pattern.compile("(?ms)^(?:file (\\S+)\n(.*?)^END\n|\\$ ([^\n]*)\n(?:\\|[^\n]*\n)*)");

    @Test
    void commandsAnswerAsRecorded(@TempDir Path folder) throws IOException {
        try (PolicyCluster cluster = PolicyCluster.start(folder, true)) {
            String actual = STEP.matcher(Files.readString(Checkout.path(SCRIPT)))
                    .replaceAll(step -> Matcher.quoteReplacement(
                            step.group(1) != null ? written(folder, step) : answered(cluster, folder, step.group(3))));
            GeneratedFile.check(SCRIPT, actual);
        }
    }

    private static String written(Path folder, MatchResult step) {
        try {
            Path file = folder.resolve(step.group(1));
            Files.createDirectories(file.getParent());
            if (step.group(2).isEmpty()) {
                Files.delete(file);
            } else {
                Files.writeString(file, step.group(2));
            }
            return step.group();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String answered(PolicyCluster cluster, Path folder, String command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String checkout = Checkout.path("").toString();
        int exitCode = cluster.cli(
                PolicyCluster.ADMIN, command.replace("./", folder + "/").replace("CHECKOUT", checkout), out, err);
        System.err.print(exitCode == 1 ? err : ""); // the record has no messages, and so no cause of a difference
        String text = command.contains("--json") && !out.toString().isEmpty()
                ? Json.parse(out.toString()).toString()
                : out.toString();
        return text.replace(folder.toString(), ".")
                .replace(checkout, "CHECKOUT")
                .replace(cluster.url(), "URL")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll("(\"seconds\":| in )[\\d.]+( m?s)?", "$1N")
                .lines()
                .map(line -> "| " + line + "\n")
                .collect(Collectors.joining("", "$ " + command + "\n", "|exit " + exitCode + "\n"));
    }
}
