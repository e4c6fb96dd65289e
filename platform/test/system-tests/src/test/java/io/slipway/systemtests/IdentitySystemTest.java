package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.Minio;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task proves who it is to MinIO and to the cluster, and a token for a preview reaches nothing else. */
@SystemTest
@Needs({Need.ROOT, Need.MINIO})
class IdentitySystemTest {

    /** MinIO has a policy with the name of the second app's team. */
    private static final String CLUSTER = """
            mkdir cluster store
            cat >cluster/folder.yaml <<'END'
            folder: {name: cluster}
            teams:
              shop: {accounts: {deploy: developer}}
            secrets:
              shop/production/key: {generate: true}
              shop/shared/key: {generate: true}
            trusts:
              runner: {account: "ci:shop:deploy", issuer: cluster, claims: {sub: /shop/runner}}
            END
            for app in shop/runner:slipway readonly/client:minio; do
              cat >cluster/${app#*:}.yaml <<END
            id: /${app%:*}
            cmd: while sleep 0.2; do echo "user \\$(id -u) token \\$(cat \\$SLIPWAY_IDENTITY_FILE)"; done
            cpus: 0.1
            mem: 32Mi
            identity: {audience: ${app#*:}, lifetime: 10s}
            END
            done
            echo 'folder: {name: store, path: "/shop/${env}", preview: {cpus: 1, mem: 1Gi}}' >store/folder.yaml
            cat >store/web.yaml <<'END'
            id: /shop/${env}/web
            cmd: echo "user $(id -u)"; exec sleep 3600
            cpus: 0.1
            mem: 32Mi
            env: {KEY: {fromSecret: "shop/${from}/key"}}
            END
            """;

    @TempDir
    Path folder;

    private static String token(TypedCommands shell, String app) {
        shell.await("slipway app log " + app, "token ey");
        return shell.run("slipway app log " + app + " | sed -n 's/.*token ey/ey/p' | tail -n 2 | head -n 1")
                .strip();
    }

    @Test
    void aTaskLogsInWithoutAStoredSecret() throws Exception {
        try (Slipway cluster = Slipway.withTeam(folder.resolve("home"))) {
            TypedCommands admin = new TypedCommands(folder, cluster.environment());
            admin.await("slipway auth identity", cluster.url() + "/acs/identity/jwks");
            admin.run(CLUSTER + "slipway apply cluster && slipway apply cluster --dry-run");
            String first = token(admin, "/shop/runner");

            minioTakesItsOwnAudienceOnly(cluster, admin);
            Await.until("a new token", () -> !token(admin, "/shop/runner").equals(first));
            aPreviewIsApart(admin);
        }
    }

    private void minioTakesItsOwnAudienceOnly(Slipway cluster, TypedCommands admin) throws IOException {
        try (Minio minio = new Minio(
                folder.resolve("minio"),
                Map.of(
                        "MINIO_IDENTITY_OPENID_CONFIG_URL",
                        cluster.url() + "/acs/identity/.well-known/openid-configuration",
                        "MINIO_IDENTITY_OPENID_CLIENT_ID",
                        "minio",
                        "MINIO_IDENTITY_OPENID_CLAIM_NAME",
                        "team"))) {
            String assume = "curl -s --noproxy '*' " + minio.endpoint()
                    + " -d 'Action=AssumeRoleWithWebIdentity&Version=2011-06-15&DurationSeconds=900' -d WebIdentityToken=";
            Await.until(
                    "credentials of MinIO",
                    () -> admin.run(assume + token(admin, "/readonly/client") + " || true")
                            .contains("<SecretAccessKey>"));
            assertThat(admin.run(assume + token(admin, "/shop/runner"))).contains("<Error>", "Client ID");
        }
    }

    private static void aPreviewIsApart(TypedCommands admin) {
        String exchange = "SLIPWAY_ID_TOKEN=" + token(admin, "/shop/runner") + " slipway auth exchange --preview ";
        assertThat(admin.run(1, exchange + "/shop/production")).contains("is in use");
        admin.run(exchange + "/shop/pr-7 >token");
        String build = "export SLIPWAY_TOKEN=$(cat token); ";
        String apply = build + "slipway apply store --var env=pr-7 --var from=";

        assertThat(admin.run(2, apply + "production --preview"))
                .contains("slipway policy allow /shop preview-secret=shop/production/key");
        admin.run("slipway policy allow /shop preview-secret=shop/shared");
        assertThat(admin.run(2, apply + "shared")).contains("--preview");
        admin.run(apply + "shared --preview");
        admin.await(build + "slipway app log /shop/pr-7/web", "user 700");
        assertThat(admin.run("slipway app log /shop/pr-7/web"))
                .doesNotContain(admin.run("slipway app log /shop/runner | grep -o 'user [0-9]*' | tail -n 1")
                        .strip());
        admin.run(1, build + "slipway secret get shop/shared/key");
        admin.run(1, build + "slipway app log /shop/runner");
        admin.run(build + "slipway preview remove /shop/pr-7 --yes");
    }
}
