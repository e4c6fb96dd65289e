package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe for Keycloak, and the mistakes that its defaults invite. */
@SystemTest
@LongTest(guards = "access")
class KeycloakSystemTest {
    @TempDir
    Path folder;

    @Test
    void eachRefusalNamesTheSettingThatEndsIt() throws Exception {
        try (Slipway cluster = Slipway.withTeam(folder.resolve("home"));
                Keycloak keycloak = new Keycloak(folder, cluster.url())) {
            TypedCommands admin = new TypedCommands(folder, cluster.environment());
            String set = "slipway auth sso set ";
            assertThat(admin.run("echo the-secret | " + set
                            + "--client-id slipway --client-secret-file - --recheck 2s --role platform=admin --issuer "
                            + keycloak.issuer()))
                    .as("the realm has a scope groups, which the client lacks")
                    .contains("scopes:  openid profile email offline_access");
            assertThat(admin.run(1, set + "--scope openid --scope groups")).contains("may not ask for groups");

            assertThat(Keycloak.logIn(cluster.url(), "ann")).contains("GROUP must be /platform");
            admin.run(set + "--role /platform=admin");
            assertThat(Keycloak.logIn(cluster.url(), "ann")).contains("sso:ann", "admin");

            String scopes = "--scope openid --scope profile --scope email";
            assertThat(Keycloak.logIn(cluster.url(), "bob")).contains("Offline tokens not allowed", set + scopes);
            assertThat(admin.run(set + scopes + " --parameter prompt=login")).contains("prompt=login");
            assertThat(Keycloak.logIn(cluster.url(), "bob")).contains("sso:bob", "admin");
            Await.until(
                    "a check by a refresh token",
                    () -> cluster.get("/metrics/prometheus").body().contains("outcome=\"confirmed\""));
            assertThat(admin.run(set + "--parameter prompt=")).doesNotContain("prompt", "problem");
        }
    }
}
