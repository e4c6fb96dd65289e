package io.slipway.artifacts.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialHelperTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        {'credHelpers':{'a.example':'a'},'credsStore':'b'} | a.example | a a.example
        {'credHelpers':{'a.example':'a'},'credsStore':'b'} | b.example |
        {'auths':{'https://index.docker.io/v1/':{}},'credsStore':'b'} | docker.io | b https://index.docker.io/v1/
        {'auths':{'a.example':{}},'credsStore':'b','credHelpers':{'a.example':''}} | a.example |
        {'credsStore':'ecr-login'} | ECR | ecr-login ECR
        {'credsStore':'ecr-login'} | ECR.example |
        """)
    void isOnlyAskedForRegistriesThatTheFileGrants(String config, String registry, @Nullable String expected) {
        String ecr = "123456789012.dkr.ecr.eu-west-1.amazonaws.com";
        assertThat(CredentialHelper.find(
                                config.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                                registry.replace("ECR", ecr),
                                "the file")
                        .map(helper -> helper.program() + " " + helper.server()))
                .isEqualTo(Optional.ofNullable(expected).map(text -> "docker-credential-" + text.replace("ECR", ecr)));
    }

    /** A shell writes it: a file that this process has had open may be busy in a child that another thread forks. */
    private RegistryLogin ask(String script) throws Exception {
        String write = "printf '#!/bin/sh\\n%s\\n' \"$0\" >helper; chmod +x helper";
        assertThat(new ProcessBuilder("sh", "-c", write, script)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        return new CredentialHelper("helper", "a.example").ask("/nowhere:" + folder);
    }

    @Test
    void readsPasswordsAndTokens() throws Exception {
        String answer = "printf '{\"Username\":\"%s\",\"Secret\":\"%s\"}' ";
        assertThat(ask(answer + "$1 $(cat)")).isEqualTo(new RegistryLogin("get", "a.example", ""));
        assertThat(ask(answer + "'<token>' t")).isEqualTo(new RegistryLogin("", "", "t"));
    }

    @Test
    void explainsFailuresWithoutTheAnswer() {
        assertThatThrownBy(() -> ask("echo no role >&2; exit 3")).hasMessage("helper ended with 3: no role");
        assertThatThrownBy(() -> ask("echo hunter2")).hasMessage("helper did not answer with JSON");
        assertThatThrownBy(() -> new CredentialHelper("./helper", "a").ask(folder.toString()))
                .hasMessageContaining("is not on the PATH");
    }
}
