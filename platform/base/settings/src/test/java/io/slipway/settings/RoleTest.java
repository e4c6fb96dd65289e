package io.slipway.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.config.Setting;
import io.slipway.runtime.config.Source;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleTest {
    @TempDir
    private Path folder;

    @Test
    void theDocumentationHasEverySetting() throws IOException {
        String page = Files.readString(Checkout.path("docs/reference/configuration.md"));
        for (Role role : Role.values()) {
            assertThat(page)
                    .as("docs/reference/configuration.md must have the table of %s", role.word())
                    .contains(SettingsTable.of(role.settings()));
        }
    }

    @Test
    void everyDefaultIsValid() {
        for (Role role : Role.values()) {
            for (Setting<?> setting : role.settings()) {
                String fallback = setting.fallback();
                assertThat(
                                fallback == null
                                        ? List.of()
                                        : role.refusal(setting.key(), fallback).stream()
                                                .toList())
                        .as(setting.key())
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "MASTER | ping-interval | 1h | a time span up to 30s",
                "MASTER | placement | Pack | spread or pack",
                "MASTER | members | 10.0.0.1:7071 | id@host:port",
                "MASTER | members | m1@a:70000 | '70000' of 'm1@a:70000' is not a port",
                "AGENT | sandbox-max-age | 3 | a time span",
                "AGENT | resources | cpus:4; mem:8GB | resource mem: expected a quantity, got a text",
                "AGENT | attributes | rack:Köln | letters, digits and _/.-",
                "AGENT | masters | 10.0.0.1:7070 | such as http://10.0.0.1:7070",
                "AGENT | host | \"127.0.0.1\" | remove them",
                "AGENT | host | 127.0.0.1 # me | comments on lines of their own",
                "AGENT | hostname | a1 # me | comments on lines of their own",
                "AGENT | port | 7000 # me | comments on lines of their own",
                "MASTER | home | \"/var/lib/no-such-home\" | remove them",
                "MASTER | home | /var/lib/no-such-home # data | comments on lines of their own"
            })
    void explainsWhyAValueIsInvalid(Role role, String key, String text, String why) {
        assertThat(role.refusal(key, text))
                .hasValueSatisfying(refusal -> assertThat(refusal).contains(why));
    }

    /** An existing home is used, whatever its name. */
    @Test
    void acceptsAnExistingHomeWithAnOddName() throws IOException {
        Path odd = Files.createDirectory(folder.resolve("home # data"));

        assertThat(Role.MASTER.refusal("home", odd.toString())).isEmpty();
    }

    @Test
    void hidesSecrets() {
        assertThat(Role.AGENT.refusal("join-token", "s3cret"))
                .hasValueSatisfying(refusal -> assertThat(refusal).doesNotContain("s3cret"));
    }

    @Test
    void suggestsSimilarSettings() {
        assertThat(Role.MASTER.unknown("ping-interval")).isEmpty();
        assertThat(Role.MASTER.unknown("ping-intervall"))
                .contains("there is no setting 'ping-intervall'; did you mean ping-interval?");
        assertThat(Role.AGENT.unknown("ping-interval")).isPresent();
    }

    @Test
    void refusesTheFileOfAnotherRole() {
        ConfigException failure = catchThrowableOfType(
                ConfigException.class, () -> Role.MASTER.read(List.of(Source.flags(Map.of("role", "agent")))));

        assertThat(failure.getMessage()).contains("role = agent", "expected master");
    }
}
