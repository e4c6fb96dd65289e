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
            aBuildLogsInWithItsToken(admin, keycloak.issuer());
        }
    }

    private static void aBuildLogsInWithItsToken(TypedCommands admin, String issuer) {
        admin.run("""
                mkdir ci && cat >ci/folder.yaml <<END
                folder: {name: ci}
                teams: {shop: {accounts: {deploy: developer}}}
                trusts: {ann: {account: "ci:shop:deploy", issuer: "%s", claims: {preferred_username: ann}}}
                END
                slipway apply ci
                """.formatted(issuer));
        String exchange = "curl -s --noproxy '*' -u slipway:the-secret " + issuer + "/protocol/openid-connect/token"
                + " -d 'grant_type=password&scope=openid&password=password&username=%s'"
                + " | sed 's/.*\"id_token\":\"//; s/\".*//' | slipway auth exchange";
        assertThat(admin.run("SLIPWAY_TOKEN=$(" + exchange.formatted("ann") + ") slipway auth whoami"))
                .contains("ci:shop:deploy at");
        assertThat(admin.run(1, exchange.formatted("bob"))).contains("preferred_username is [bob]");
    }
}
