package io.slipway.runtime.codes;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.health.ProblemKinds;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodesPageTest {
    @Test
    void theReferenceHasAllCodesAndNoOthers() throws IOException {
        String page = Files.readString(Checkout.path("docs/reference/codes.md"));
        Map<String, Code[]> sections = Map.of(
                "Errors", ErrorCode.values(),
                "Reasons for waiting", WaitCode.values(),
                "Problems", ProblemCode.values(),
                "Warnings of releases", WarningCode.values(),
                "Faults of edge", FaultCode.values());

        sections.forEach((heading, codes) -> assertThat(page.split("\n## " + heading + "\n", -1)[1]
                        .lines()
                        .takeWhile(line -> !line.startsWith("## "))
                        .filter(line -> line.startsWith("| `"))
                        .flatMap(row -> Stream.of(row.split("\\|", -1)[1].split(",", -1)))
                        .map(code -> code.replace("`", "").strip()))
                .as(heading)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(codes).map(Code::text).toList()));
    }

    @Test
    void aSilenceMayNameEachKindOfProblemThatTheReferenceHas() throws IOException {
        assertThat(ProblemKinds.ALL)
                .as("ProblemKinds.ALL")
                .containsExactlyInAnyOrderElementsOf(
                        Files.readAllLines(Checkout.path("docs/reference/problems.md")).stream()
                                .filter(line -> line.startsWith("### "))
                                .map(line -> line.substring("### ".length()))
                                .toList());
    }
}
