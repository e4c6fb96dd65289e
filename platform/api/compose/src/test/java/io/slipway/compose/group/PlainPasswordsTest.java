package io.slipway.compose.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainPasswordsTest {
    @ParameterizedTest
    @CsvSource({
        "POSTGRES_PASSWORD, hunter2, true",
        "stripe_api_key, hunter2, true",
        "DB_PASS, hunter2, true",
        "DATABASE_URL, postgres://shop:hunter2@db/shop, true",
        "DATABASE_URL, postgres://shop@db:5432/shop, false",
        "POSTGRES_PASSWORD_FILE, /run/secrets/db, false",
        "ALLOW_EMPTY_PASSWORD, yes, false",
        "CACHE_BYPASS, /admin, false"
    })
    void namesPasswordsWithoutTheirValues(String name, String value, boolean warns) {
        Json app =
                Json.object().with("id", "/shop/db").with("env", Json.object().with(name, value));
        for (String field : List.of("apps", "releaseJobs")) {
            String warning = PlainPasswords.in(Json.object().with(field, Json.array(List.of(app))))
                    .orElse("");

            assertThat(warning.contains(name + " of /shop/db")).isEqualTo(warns);
            assertThat(warning).doesNotContain(value);
        }
    }
}
