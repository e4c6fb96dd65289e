package io.slipway.agent.logs.search;

import static io.slipway.agent.logs.OutputFixture.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.logs.OutputFixture;
import io.slipway.client.Logs;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSearchTest {
    private static final String SECOND = "shop_web.instance-2._app.1";
    private static final LogQuery.Tasks APP = new LogQuery.Tasks(Optional.of(TaskOwner.ofApp("shop/web")), "", "");

    private OutputFixture node;
    private Instant start;

    @BeforeEach
    void create(@TempDir Path work) {
        node = new OutputFixture(work);
        start = node.time.now();
    }

    private static LogQuery query(String grep, int limit) {
        return new LogQuery(
                APP,
                "",
                Optional.empty(),
                Optional.empty(),
                new LineFilter(grep, false, false),
                limit,
                Optional.empty());
    }

    private LogResult run(LogQuery query) {
        return new LogSearch(query, "node", () -> false).run(node.outputs(), Optional.empty(), node.time.now());
    }

    private LogResult grep(String pattern) {
        return run(query(pattern, 100));
    }

    private LogResult between(int since, int until) {
        return run(new LogQuery(
                APP,
                "",
                Optional.of(start.plusSeconds(since)),
                Optional.of(start.plusSeconds(until)),
                new LineFilter("", false, false),
                100,
                Optional.empty()));
    }

    private LogResult after(LogResult before, int limit) {
        return run(query("", 0).after(before.cursor(), limit));
    }

    /** The second of each line, and its text. */
    private List<String> shown(LogResult result) {
        return result.lines().stream()
                .map(line -> Duration.between(start, line.time()).toSeconds()
                        + (line.approximate() ? "~" : " ")
                        + line.text())
                .toList();
    }

    @Test
    void mergesStreamsAndInstancesByTimeAlsoAfterARestart() throws IOException {
        node.write(WEB, "stdout", "starting\n");
        node.write(SECOND, "stderr", "warning\r\n");
        node.write(WEB, "stderr", "FATAL\n");
        node.write(WEB, "stdout", "\nbye");
        for (int run = 0; run < 2; run++) {
            assertThat(shown(grep(""))).containsExactly("1 starting", "2 warning", "3 FATAL", "4 ", "4 bye");
            assertThat(shown(between(2, 4))).containsExactly("2 warning", "3 FATAL");
            node.restartAgent();
        }
        assertThat(node.sandbox(WEB).toFile().list()).containsExactlyInAnyOrder("stdout", "stderr");
        assertThat(Files.readString(node.sandbox(WEB).resolve("stdout"))).isEqualTo("starting\n\nbye");
    }

    @Test
    void findsALineThatARotationHasCutFarBeforeTheEndOfAnEndedTask() throws IOException {
        node.write(WEB, "stdout", "\u001b[31mERROR\u001b[0m nee");
        node.rotate(WEB);
        node.write(WEB, "stdout", "dle\n" + "INFO request served\n".repeat(30_000));
        node.end(WEB);
        LogResult found = grep("^ERROR ne+dle$");
        assertThat(found.lines())
                .singleElement()
                .satisfies(line -> assertThat(line.text()).endsWith("needle"));
        assertThat(found.more()).isFalse();
        assertThat(found.unsearched()).isEmpty();
        assertThat(grep("INFO").lines()).hasSize(100);
        assertThat(grep("INFO").more()).isTrue();
    }

    @Test
    void leavesOutAppsAndJobsWithSimilarIds() throws IOException {
        for (String task : List.of(
                WEB,
                "shop_web_a.instance-1._app.1",
                "shop_web.instance-1.instance-2._app.1",
                "shop.web_20260101000000abcde.1")) {
            node.write(task, "stdout", "line\n");
        }
        assertThat(grep("").lines()).extracting(LogLine::task).containsExactly(WEB);
    }

    @Test
    void linesFromWhileNoAgentRanHaveApproximateTimes() throws IOException {
        node.write(WEB, "stdout", "a\n");
        node.writeUnseen(WEB, "stdout", "b\n");
        node.writeUnseen(WEB, "stdout", "c\n");
        node.rotate(WEB);
        node.writeUnseen(WEB, "stdout", "d\n");
        node.writeUnseen(SECOND, "stdout", "of an earlier release\n");
        node.restartAgent();
        assertThat(shown(grep(""))).containsExactly("1 a", "3~b", "3~c", "4~d", "5~of an earlier release");
    }

    @Test
    void aDamagedIndexCostsOnlyTheTimes() throws IOException {
        node.write(WEB, "stdout", "a\n");
        node.write(WEB, "stdout", "b\n");
        Files.writeString(node.outputs().folder().resolve("of-" + WEB + "/stdout.files"), "damaged");
        node.restartAgent();
        assertThat(shown(grep(""))).containsExactly("2~a", "2~b");
    }

    @Test
    void keepsTheTimesWhenThoseOfDeletedFilesAreDropped() throws IOException {
        for (int line = 1; line <= 4900; line++) {
            node.write(WEB, "stdout", line + "\n");
            if (line >= 4200 && line % 300 == 0) {
                node.rotate(WEB);
            }
        }
        assertThat(Files.size(node.outputs().folder().resolve("of-" + WEB + "/stdout.times")))
                .isEqualTo(701 * 16);
        assertThat(shown(run(query("", 1000))))
                .isEqualTo(IntStream.rangeClosed(4201, 4900)
                        .mapToObj(line -> line + " " + line)
                        .toList());
    }

    @Test
    void saysWhatWasDeletedIfItIsInThePeriod() throws IOException {
        node.write(SECOND, "stdout", "ended\n");
        node.deleteSandbox(SECOND);
        for (String line : List.of("a\n", "b\n", "c\n", "d\n")) {
            node.rotate(WEB);
            node.write(WEB, "stdout", line);
        }
        node.restartAgent();
        assertThat(shown(grep(""))).containsExactly("3 b", "4 c", "5 d");
        assertThat(grep("").unsearched())
                .extracting(Logs.Gap::message)
                .containsExactly(
                        "stdout of " + WEB + " up to " + start.plusSeconds(2) + " has been rotated away or deleted",
                        "sandboxes of ended tasks, with lines up to " + start.plusSeconds(1) + ", have been deleted");
        assertThat(between(3, 9).unsearched()).isEmpty();
        assertThat(node.outputs().folder().resolve("of-" + SECOND)).doesNotExist();
    }

    @Test
    void saysHowFarItCameInTheTime() throws IOException {
        node.write(WEB, "stdout", "needle\n" + "hay\n".repeat(100_000));
        AtomicInteger windows = new AtomicInteger();
        LogResult result = new LogSearch(query("needle", 5), "node", () -> windows.incrementAndGet() > 1)
                .run(node.outputs(), Optional.empty(), start);
        assertThat(result.lines()).isEmpty();
        assertThat(result.unsearched()).extracting(Logs.Gap::cause).containsExactly("time-limit");
    }

    @Test
    void aFollowerGetsEachLineOnceAlsoOfATaskBetweenTwoRequests() throws IOException {
        node.write(WEB, "stdout", "a\nb");
        LogResult result = grep("");
        assertThat(result.lines()).extracting(LogLine::unfinished).containsExactly(false, true);
        node.rotate(WEB);
        node.write(WEB, "stdout", "c\nd\n");
        node.write(SECOND, "stderr", "crash\nbye");
        node.end(SECOND);
        List<String> lines = new ArrayList<>();
        for (int request = 0; request < 6; request++) {
            result = after(result, 1);
            lines.addAll(shown(result));
            node.time.advance(Duration.ofSeconds(1));
        }
        assertThat(lines).containsExactlyInAnyOrder("2 bc", "2 d", "3 crash", "3 bye");
        assertThat(result.cursor().positions().keySet()).noneMatch(key -> key.contains(SECOND));
    }

    @Test
    void continuesAfterTheTaskHasEmptiedItsFile() throws IOException {
        node.write(WEB, "stdout", "a long first line\n");
        LogResult before = grep("");
        Files.writeString(node.sandbox(WEB).resolve("stdout"), "");
        node.write(WEB, "stdout", "new\n");
        assertThat(shown(after(before, 10))).containsExactly("2 new");
    }

    @Test
    void longLinesComeInPiecesOfWholeCharacters() throws IOException {
        node.write(WEB, "stdout", "");
        LogResult before = grep("");
        String text = "三".repeat(100_000);
        node.write(WEB, "stdout", text + "\n");
        for (LogResult result : List.of(grep(""), after(before, LogQuery.LINES_MAX))) {
            assertThat(result.lines()).extracting(LogLine::continued).containsExactly(true, true, false);
            assertThat(result.lines().stream().map(LogLine::text).collect(Collectors.joining()))
                    .isEqualTo(text);
        }
    }

    @Test
    void readsNeitherLinksNorPipes() throws IOException {
        node.write("other.instance-1._app.1", "stdout", "of another app\n");
        Files.createSymbolicLink(
                node.sandbox(WEB).resolve("stdout"),
                node.sandbox("other.instance-1._app.1").resolve("stdout"));
        Commands.run("mkfifo", node.sandbox(WEB).resolve("stderr.1").toString());
        node.write(WEB, "stderr", "own\n");
        assertThat(shown(grep(""))).containsExactly("2 own");
    }

    @Test
    void refusesExpressionsThatAreInvalidOrHuge() {
        assertThatThrownBy(() -> grep("a(")).hasMessageContaining("'a(' is not a regular expression");
        assertThatThrownBy(() -> grep("(a{100}){100}")).hasMessageContaining("repeats too much");
        assertThat(new LineFilter("(\\d{1,3}\\.){3}\\d{1,3} [a-f]{4}", false, true).compile())
                .accepts("10.0.0.1 CAFE")
                .rejects("10.0.1 cafe");
        assertThat(new LineFilter("a|b", false, false).compile())
                .accepts("a", "cb")
                .rejects("A|");
        assertThat(new LineFilter("a|b", true, false).compile()).accepts("a|b").rejects("a");
        assertThat(new LineFilter("größe (", true, true).compile())
                .accepts("GRÖßE (1)")
                .rejects("größe");
    }

    @Test
    void aGroupHasTheAppsAndJobsBelowItsPathAndNoOthers() throws IOException {
        for (String task : List.of(
                SECOND,
                "shop_back_db.instance-3._app.1",
                "shop.migrate_20260101000000abcde.1",
                "shopping_web.instance-4._app.1",
                "shop.x.instance-5._app.1",
                "foreign")) {
            node.write(task, "stdout", task.split("\\.instance|_2026", -1)[0] + "\n");
        }
        LogQuery group = new LogQuery(
                new LogQuery.Tasks(Optional.of(TaskOwner.ofApp("shop")), "", "", true),
                "",
                Optional.empty(),
                Optional.empty(),
                new LineFilter("", false, false),
                100,
                Optional.empty());
        assertThat(run(group).lines())
                .extracting(LogLine::text)
                .containsExactly("shop_web", "shop_back_db", "shop.migrate");
        node.deleteSandbox(SECOND);
        assertThat(run(group).unsearched()).extracting(Logs.Gap::cause).containsExactly("deleted");
    }
}
