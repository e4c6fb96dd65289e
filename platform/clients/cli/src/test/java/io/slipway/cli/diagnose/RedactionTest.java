package io.slipway.cli.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {
    private static final String SECRET = "hunter2hunter2";
    private final Redaction redaction = new Redaction();

    @ValueSource(
            strings = {
                "join-token = hunter2hunter2",
                "SLIPWAY_JOIN_TOKEN=hunter2hunter2",
                "db.password: hunter2hunter2",
                "{\"env\":{\"DB_PASSWORD\":\"hunter2hunter2\"}}",
                "{\"files\":[{\"path\":\"a\",\"content\":\"requirepass hunter2hunter2\"}]}",
                "{\"env\":{\"AWS_SECRET_ACCESS_KEY\":{\"value\":\"hunter2hunter2\"}}}",
                "{\"labels\":[{\"key\":\"api-key\",\"value\":\"hunter2hunter2\"}]}",
                "{\"cmd\":\"run --password hunter2hunter2 --verbose\"}",
                "{\"cmd\":\"PASSWORD='hunter2hunter2' ./run\"}",
                "{\"args\":[\"--auth-token=hunter2hunter2\"]}",
                "GET / Authorization: Bearer hunter2hunter2",
                "curl -H 'Authorization: token=hunter2hunter2' x",
                "jdbc:postgres://shop:hunter2hunter2@db:5432/shop",
                "{\"env\":{\"DATABASE_URL\":\"postgres://shop:hunter2hunter2@db/shop\"}}",
                "{\"DCOS_PACKAGE_OPTIONS\":\"hunter2hunter2\"}",
                "{\"a\":1,\"token\":\"hunter2hunter2\"}\n{\"b\":2,\"secret\":\"hunter2hunter2\"}\n",
            })
    @ParameterizedTest
    void hidesSecretsByTheirNames(String text) {
        assertThat(redaction.take(text)).doesNotContain(SECRET).contains(Redaction.HIDDEN);
    }

    @Test
    void aUnitOrHostIsNoSecretWhateverItsName() {
        Redaction own = new Redaction();
        String report = own.take("""
                {"Units": {"slipway-secrets": {"IP": "10.0.0.1"}},
                 "Nodes": {"auth-1": {"IP": "10.0.0.2", "token": "planted-secret"}}}""");

        assertThat(own.scrub(report)).contains("10.0.0.1", "10.0.0.2").doesNotContain("planted-secret");
    }

    @Test
    void hidesKnownSecretsEverywhere() {
        redaction.take("password=" + SECRET);

        assertThat(redaction.scrub("joined with " + SECRET + "!")).isEqualTo("joined with (hidden)!");
        assertThat(redaction.scrub("aHVudGVyMmh1bnRlcjI=")).doesNotContain("aHVudGVyMmh1bnRlcjI");
    }

    @ValueSource(
            strings = {
                "author: somebody",
                "agent S1 registered with 3 tasks",
                "{\"id\":\"/shop/web\",\"cmd\":\"sleep 1000\",\"instances\":2}",
                "http_requests_total{route=\"/v2/apps\",status=\"200\"} 3.0",
                "http://127.0.0.1:7070/v2/apps",
                "{\"secrets\":{\"db\":{\"source\":\"shop/db-password\"}},\"env\":{\"DB_PASSWORD\":{\"secret\":\"db-pass\"}}}",
                "{\"volumes\":[{\"containerPath\":\"key\",\"secret\":\"db-pass\"}]}",
            })
    @ParameterizedTest
    void keepsEverythingElse(String text) {
        assertThat(redaction.take(text).replaceAll("[\\s]", "")).isEqualTo(text.replaceAll("[\\s]", ""));
        assertThat(redaction.scrub(text)).isEqualTo(text);
    }

    @Test
    void shortSecretsAreOnlyHiddenInTheirField() {
        assertThat(redaction.take("password = abc")).isEqualTo("password = (hidden)");
        assertThat(redaction.scrub("abc")).isEqualTo("abc");
    }

    @Test
    void replacesOnlyTheSecretsThatATextHas() {
        List<String> secrets =
                IntStream.range(1000, 2000).mapToObj(i -> "sécret" + i).toList();
        String text = "sécret1999 begins it, sécret is none, and it ends with sécret1000";
        secrets.forEach(redaction::learn);

        assertThat(Redaction.occurring(secrets, text)).containsExactly("sécret1000", "sécret1999");
        assertThat(redaction.scrub(text)).isEqualTo("(hidden) begins it, sécret is none, and it ends with (hidden)");
    }
}
