package io.slipway.artifacts.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class MavenRepositoriesTest {
    @Test
    void explainsAFailedLookupThatOnlyNamesTheHost() {
        var failure = new IOException("no transfer: repo.example", new UnknownHostException("repo.example"));

        assertThat(MavenRepositories.message(failure))
                .startsWith("no transfer: repo.example; the host name cannot be resolved")
                .contains("slipway bundle");
    }

    @Test
    void addsTheRootCauseOfOtherFailures() {
        var failure = new IOException("no transfer", new ConnectException("Connection refused"));

        assertThat(MavenRepositories.message(failure)).isEqualTo("no transfer (Connection refused)");
    }
}
