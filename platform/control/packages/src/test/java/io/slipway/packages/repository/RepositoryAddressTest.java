package io.slipway.packages.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepositoryAddressTest {
    private static final URI REPOSITORY = URI.create("http://mirror.example:8080/repo");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://example.com/repo",
                "HTTPS://example.com:8443",
                "http://[::1]:80/repo",
                "file:///srv/packages",
                "file:/srv/packages",
                "bundle:ab12"
            })
    void acceptsAddresses(String uri) {
        assertThatCode(() -> RepositoryAddress.check(uri)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/srv/packages | such as file:///srv/packages",
                "nonsense | such as https://example.com/repo",
                "ftp://example.com/repo | Only http, https and file are supported",
                "http://a b/repo | Illegal character",
                "http:///repo | expected a host and possibly a port",
                "http://example.com:99999/repo | expected a host and possibly a port",
                "file://srv/packages | expected three slashes, such as file:///srv/packages"
            })
    void refusesOthersWithACorrection(String uri, String message) {
        assertThatThrownBy(() -> RepositoryAddress.check(uri))
                .hasMessageContaining("[" + uri + "]")
                .hasMessageContaining(message);
    }

    @Test
    void explainsWhyARepositoryCannotBeReached() {
        Throwable unknown = new ConnectException().initCause(new UnresolvedAddressException());
        assertThat(RepositoryAddress.reason(REPOSITORY, unknown))
                .startsWith("the masters find no host 'mirror.example'");
        assertThat(RepositoryAddress.reason(REPOSITORY, new ConnectException()))
                .startsWith("nothing accepts connections at mirror.example:8080");
        assertThat(RepositoryAddress.reason(REPOSITORY, new IOException("reset")))
                .isEqualTo("reset");
    }
}
