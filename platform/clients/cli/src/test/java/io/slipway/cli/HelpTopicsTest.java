package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelpTopicsTest {
    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(
                folder.resolve("names"),
                "reference/apps reference/apps\nreference/codes checks\nhealth-checks checks\n");
        Files.writeString(folder.resolve("checks.txt"), "A readiness\ncheck.\n");
        Files.writeString(folder.resolve("search-index"), """
            s\treference/apps#fields\tFields
            s\tchecks#wait\tWait until it is ready
            w\treadiness\treadi
            t\treadi\t0:5 1:9
            """);
    }

    private CommandRun help(String topic) {
        return CommandRun.of(Map.of(), "", context -> new HelpTopics(context, folder).show(topic));
    }

    @ParameterizedTest
    @ValueSource(strings = {"health-checks", "Health check", "reference/codes", "docs/reference/codes.md#errors"})
    void aTopicIsFoundAsPeopleAndMessagesWriteIt(String topic) {
        assertThat(help(topic)).isEqualTo(new CommandRun(0, "A readiness\ncheck.\n", ""));
    }

    @Test
    void aQuestionListsTheBestSectionsFirst() {
        CommandRun found = help("readiness check");

        assertThat(found.exitCode()).isZero();
        assertThat(found.out()).containsPattern("\n  checks +Wait until it is ready\n  reference/apps +Fields\n");
    }

    @Test
    void anUnknownTopicIsAnError() {
        CommandRun unknown = help("readiness");

        assertThat(unknown.exitCode()).isEqualTo(2);
        assertThat(unknown.err()).contains("'readiness'", "Wait until it is ready");
        assertThat(help("../names").exitCode()).isEqualTo(2);
    }

    @Test
    void theHelpOfACommandNamesThePageThatItHides() {
        assertThat(mention("health-check").err()).contains("slipway help checks");
        assertThat(mention("version")).isEqualTo(new CommandRun(0, "", ""));
    }

    private CommandRun mention(String word) {
        return CommandRun.of(Map.of(), "", context -> {
            new HelpTopics(context, folder).mention(word);
            return 0;
        });
    }

    @Test
    void aMissingManualIsReported() throws IOException {
        Files.delete(folder.resolve("names"));

        assertThat(help("checks").err()).contains("cannot read the manual in " + folder);
    }
}
