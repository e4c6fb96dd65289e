package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;

/** The rows of the {@link PowerTable} that need real services, which shop's developer installs. */
record TeamServices(TwoTeams teams, Markers markers) {
    /** Of the controller's admin, and of Spark's service. */
    static final String TOKEN = "11" + "ab".repeat(16);

    private static final String ACCOUNT = " --wait --set service.account-token=shop/account";

    void check(Path folder) throws IOException {
        secret("account", teams.shop().variables().get("SLIPWAY_TOKEN"));
        spark(folder);
        builds();
    }

    private void secret(String name, String value) {
        TwoTeams.must(teams.shop(), "PUT", "/secrets/v1/secret/default/shop/" + name, "{'value':'" + value + "'}");
    }

    private void spark(Path folder) throws IOException {
        secret("spark-token", TOKEN);
        teams.cli(
                teams.shop(),
                "package install spark --set service.name=shop/spark --set service.token=shop/spark-token" + ACCOUNT);
        teams.cli(
                teams.shop(),
                "spark submit --service shop/spark --conf spark.executor.instances=1 --class "
                        + SparkProbe.class.getName(),
                SparkProbe.jar(folder).toString(),
                markers.probe("spark-driver"),
                markers.probe("spark-executor"));

        assertThat(markers.seen("spark-driver")).isEqualTo("team-shop");
        assertThat(markers.seen("spark-executor")).isEqualTo("team-shop");
    }

    private void builds() {
        secret("ci/admin-password", TOKEN);
        secret("ci/pool-token", TOKEN);
        teams.cli(
                teams.shop(),
                "package install hudson --wait --set service.name=shop/ci --set admin.secrets-exist=true");
        teams.cli(
                teams.shop(),
                "package install jenkins-agents --set service.name=shop/agents --set controller.app=/shop/ci"
                        + " --set controller.token=shop/ci/pool-token --set controller.connection=tcp" + ACCOUNT);
        JsonNode controller = teams.task("/shop/ci");
        String curl = "curl -fsS --noproxy '*' -u admin:%s -X POST http://%s:%s/service/shop/ci"
                .formatted(TOKEN, controller.path("host").asText(), controller.at("/ports/0"));
        String job = """
                <project><assignedNode>linux</assignedNode><canRoam>false</canRoam><builders><hudson.tasks.Shell>
                <command>%s</command></hudson.tasks.Shell></builders></project>""".formatted(markers.probe("build").replace("&", "&amp;"));
        teams.root(curl + "/createItem?name=probe -H 'Content-Type: application/xml' -d '" + job + "'");
        teams.root(curl + "/job/probe/build?delay=0sec");

        assertThat(markers.seen("build")).isEqualTo("team-shop");
    }
}
