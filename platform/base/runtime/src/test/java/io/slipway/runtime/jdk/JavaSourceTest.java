package io.slipway.runtime.jdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JavaSourceTest {
    @ParameterizedTest
    @CsvSource({
        "adoptium,/v3/assets/latest/17/hotspot?architecture=aarch64&image_type=jdk&os=mac&vendor=eclipse",
        "https://mirror.example/java,https://mirror.example/java/SHA256SUMS",
        "/srv/my java,/srv/my%20java/SHA256SUMS"
    })
    void knowsTheListOfArchives(String source, String index) {
        assertThat(JavaSource.parse(source)
                        .orElseThrow()
                        .index(new JavaBuild(17, "Mac OS X", "arm64"))
                        .toString())
                .endsWith(index);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mirror", "ftp://a.example/", "http://", "http://a.example/?b", "file://a/b"})
    void refusesOtherSources(String source) {
        assertThatThrownBy(() -> JavaSource.parse(source)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void hidesThePassword() {
        assertThat(JavaSource.parse("https://me:secret@a.example/java").orElseThrow())
                .hasToString("https://a.example/java/");
    }
}
