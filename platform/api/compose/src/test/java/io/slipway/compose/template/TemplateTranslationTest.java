package io.slipway.compose.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.group.GroupVolumes;
import io.slipway.compose.group.Target;
import io.slipway.runtime.text.TextException;
import io.slipway.testing.Commands;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateTranslationTest {
    private static final ClusterFacts ASSUMED = ClusterFacts.assumed("/shop/wiki", List.of(), true);
    private static final String WIKI = """
            # category: notes
            # port: 8080
            services:
              wiki:
                image: wiki:${TAG:-1.4}
                command: serve --key=$SERVICE_HEX_64_KEY
                environment:
                  - SERVICE_URL_WIKI
                  - SERVICE_FQDN_API_9000=/v1
                  - BASE=${SERVICE_URL_WIKI}
                  - API=${SERVICE_URL_API_9000}
                  - DB=postgres://$SERVICE_USER_DB:$SERVICE_PASSWORD_DB@db/$DB_NAME
                  - SMTP_PASSWORD=${SMTP_PASSWORD}
                  - WORKERS=${WORKERS:?4}
                  - THEME
                depends_on: {migrate: {condition: service_completed_successfully}}
              migrate: {image: "wiki:1.4", exclude_from_hc: true}
              db:
                image: postgres:17
                environment: {POSTGRES_PASSWORD: $SERVICE_PASSWORD_DB, POSTGRES_DB: "${DB_NAME:-wiki}"}
                healthcheck: {test: [CMD-SHELL, "echo '$POSTGRES_PASSWORD' $$TZ"]}
                volumes: ["data:/var/lib/postgresql/data"]
            """;

    private static Json app(TemplateTranslation.Result result, String name) {
        return result.group().get("apps").items().stream()
                .filter(app -> app.get("id").text("").equals("/shop/wiki/" + name))
                .findFirst()
                .orElseThrow();
    }

    private static String check(Json app) {
        return app.get("healthChecks").items().getFirst().at("command", "value").text("");
    }

    private static TemplateTranslation.Result translate(String text, Choices choices) {
        return TemplateTranslation.of(new Template("wiki.yaml", text), choices, ASSUMED);
    }

    private static ClusterFacts real(boolean local, Optional<Target.Edge> edge) {
        return new ClusterFacts(
                "/shop/wiki",
                false,
                local,
                false,
                true,
                List.of(),
                List.of(),
                edge,
                List.of(),
                Optional.empty(),
                List.of(),
                GroupVolumes.NONE,
                _ -> Optional.empty());
    }

    private static Choices host(String host) {
        return new Choices(Map.of(), Map.of(), Map.of("WEB", host), Map.of(), Map.of(), Map.of(), Optional.empty());
    }

    @Test
    void generatedValuesAreOnlyReferencesAlsoInUrlsArgumentsAndChecks() {
        TemplateTranslation.Result result = translate(WIKI, Choices.NONE);
        Json wiki = app(result, "wiki");
        Json db = app(result, "db");

        assertThat(result.generated())
                .containsExactly(
                        "shop/wiki/SERVICE_HEX_64_KEY", "shop/wiki/SERVICE_PASSWORD_DB", "shop/wiki/SERVICE_USER_DB");
        assertThat(wiki.at("env", "DB").text())
                .contains("postgres://{{secret.SERVICE_USER_DB}}:{{secret.SERVICE_PASSWORD_DB}}@db/wiki");
        assertThat(wiki.get("args").texts()).containsExactly("serve", "--key={{secret.SERVICE_HEX_64_KEY}}");
        assertThat(wiki.at("env", "SERVICE_HEX_64_KEY", "secret").text()).contains("SERVICE_HEX_64_KEY");
        assertThat(wiki.at("labels", "SLIPWAY_FILL_SECRETS").text()).contains("true");
        assertThat(db.at("env", "POSTGRES_PASSWORD", "secret").text()).contains("SERVICE_PASSWORD_DB");
        assertThat(db.get("secrets").fields()).containsOnlyKeys("SERVICE_PASSWORD_DB");
        assertThat(Commands.run("env", "SERVICE_PASSWORD_DB=a  $b", "TZ=UTC", "sh", "-c", check(db))
                        .strip())
                .isEqualTo("a  $b UTC");
    }

    @Test
    void theUserChoosesTheOtherVariables() {
        Choices choices = new Choices(
                Map.of("TAG", "2", "DB_NAME", "pages", "THEME", "$dark"),
                Map.of("SMTP_PASSWORD", "/shop/smtp"),
                Map.of(),
                Map.of("db", 4096),
                Map.of("data", 9000),
                Map.of(),
                Optional.empty());
        Json usual = app(translate(WIKI, Choices.NONE), "wiki").get("env");
        TemplateTranslation.Result chosen = translate(WIKI, choices);

        assertThat(Variable.of(new Template("wiki.yaml", WIKI)))
                .filteredOn(Variable::isOption)
                .extracting(Variable::name)
                .containsExactly("TAG", "DB_NAME", "SMTP_PASSWORD", "WORKERS", "THEME");
        assertThat(usual.get("WORKERS").text()).contains("4");
        assertThat(usual.get("SMTP_PASSWORD").text()).contains("");
        assertThat(usual.get("THEME").isMissing()).isTrue();
        assertThat(app(chosen, "wiki").at("container", "docker", "image").text())
                .contains("wiki:2");
        assertThat(app(chosen, "wiki").at("env", "THEME").text()).contains("$dark");
        assertThat(app(chosen, "wiki").at("secrets", "SMTP_PASSWORD", "source").text())
                .contains("shop/smtp");
        assertThat(app(chosen, "db").at("env", "POSTGRES_DB").text()).contains("pages");
        assertThat(app(chosen, "db").at("resourceLimits", "mem").number(0)).isEqualTo(4096);
        assertThat(app(chosen, "db")
                        .at("container", "volumes")
                        .items()
                        .getFirst()
                        .at("persistent", "size")
                        .number(0))
                .isEqualTo(9000);
    }

    @Test
    void addressesBecomeHostsAtEdgeWithHttps() {
        TemplateTranslation.Result result = translate(WIKI, Choices.NONE);
        Json wiki = app(result, "wiki");

        assertThat(result.urls()).containsExactly("https://wiki.example.com", "https://api.example.com/v1");
        assertThat(wiki.at("env", "BASE").text()).contains("https://wiki.example.com");
        assertThat(wiki.at("env", "API").text()).contains("https://api.example.com/v1");
        assertThat(wiki.at("container", "portMappings").items())
                .extracting(port -> port.get("containerPort").number(0))
                .containsExactly(8080L, 9000L);
        assertThat(wiki.get("labels").fields())
                .containsEntry("HAPROXY_0_VHOST", Json.of("wiki.example.com"))
                .containsEntry("HAPROXY_0_REDIRECT_TO_HTTPS", Json.of("true"))
                .containsEntry("HAPROXY_1_VHOST", Json.of("api.example.com"))
                .containsEntry("HAPROXY_1_PATH", Json.of("/v1"));
    }

    @Test
    void portsCanBeMovedOrClosedAndHostsGetALogin() {
        String text =
                "services: {git: {image: git, ports: ['2222:22', '5432:5432'], environment: [SERVICE_URL_GIT_80]}}";
        BiFunction<Integer, Optional<String>, TemplateTranslation.Result> with = (port, login) -> translate(
                text,
                new Choices(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of("2222", port, "5432", 0), login));

        assertThat(new Template("a.yaml", text).published()).containsExactly("2222", "5432");
        assertThat(with.apply(2223, Optional.empty()).urls())
                .containsExactly("https://git.example.com", "edge:2223/tcp");
        assertThat(app(with.apply(0, Optional.of("shop/login")), "git").toString())
                .contains("_LOGIN", "shop/login");
        assertThatThrownBy(() -> with.apply(2223, Optional.of("shop/login"))).hasMessageContaining("ports.2222=0");
    }

    @Test
    void aLaptopNeedsNoEdgeButAClusterDoes() {
        Template web = new Template("web.yaml", "services: {web: {image: web, environment: [SERVICE_URL_WEB_80]}}");

        TemplateTranslation.Result plain =
                TemplateTranslation.of(web, host("localhost:8080"), real(true, Optional.empty()));
        assertThat(plain.urls()).containsExactly("http://localhost:8080");
        assertThat(app(plain, "web")
                        .at("container", "portMappings")
                        .items()
                        .getFirst()
                        .at("labels", "VIP_0")
                        .text())
                .contains("127.0.0.1:8080");
        assertThat(TemplateTranslation.of(
                                web,
                                host("web.localhost"),
                                real(true, Optional.of(new Target.Edge("external", 8080, 8443, List.of()))))
                        .urls())
                .containsExactly("http://web.localhost:8080");
        assertThat(TemplateTranslation.of(web, host("web.example.com"), real(false, Optional.empty()))
                        .warnings())
                .singleElement()
                .asString()
                .contains("only answers after 'slipway package install edge'");
        assertThatThrownBy(() -> TemplateTranslation.of(web, host("localhost:8080"), real(false, Optional.empty())))
                .hasMessageContaining("needs edge and a host name");
    }

    @Test
    void whatOthersWaitForEndsBeforeTheyStart() {
        TemplateTranslation.Result result = translate(WIKI, Choices.NONE);

        assertThat(result.group().get("releaseJobs").isMissing()).isTrue();
        assertThat(app(result, "wiki").get("dependencies").texts()).containsExactly("/shop/wiki/migrate");
        assertThat(app(result, "migrate").at("labels", "SLIPWAY_MAY_END").text())
                .contains("true");
        assertThat(check(app(result, "migrate"))).isEqualTo("exit 1");
    }

    @Test
    void filesBecomeConfigsAndOtherFoldersVolumes() {
        String text = """
                services:
                  web:
                    image: web
                    environment: [TOKEN=$SERVICE_PASSWORD_WEB]
                    volumes:
                      - {type: bind, source: ./start.sh, target: /start.sh, content: 'echo $HOME ${1}'}
                      - ./conf:/conf:ro
                      - ./uploads:/uploads
                  other:
                    image: web
                    volumes: [{type: bind, source: ./login, target: /login, content: 'login $SERVICE_PASSWORD_WEB'}]
                """;
        Template template =
                new Template(new Template.Source("web.yaml", text, Map.of("conf/a.ini", "a=1"), Optional.empty()));

        TemplateTranslation.Result result = TemplateTranslation.of(template, Choices.NONE, ASSUMED);

        Json web = app(result, "web");
        assertThat(web.get("files").items())
                .extracting(file ->
                        file.get("path").text("") + " " + file.get("content").text(""))
                .containsExactly("/start.sh echo $HOME ${1}", "/conf/a.ini a=1");
        assertThat(web.at("container", "volumes").items())
                .extracting(volume -> volume.get("containerPath").text(""))
                .containsExactly("/uploads");
        assertThat(web.at("container", "docker", "parameters").toString()).contains("read-only-copy:/start.sh=true");
        assertThat(app(result, "other")
                        .at("env", "SERVICE_PASSWORD_WEB", "secret")
                        .text())
                .contains("SERVICE_PASSWORD_WEB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {include: [/etc/passwd], services: {a: {image: a}}} | cannot have 'include'
            {services: {a: {image: a, env_file: /etc/passwd}}} | cannot have 'env_file'
            {services: {a: {image: a, label_file: /etc/passwd}}} | cannot have 'label_file'
            {services: {a: {extends: {file: /etc/passwd, service: b}}}} | cannot have 'file'
            {services: {a: {build: /etc}}} | cannot have 'build'
            {services: {a: {image: a, secrets: [s]}}, secrets: {s: {file: /etc/passwd}}} | cannot have 'file'
            {services: {a: {image: a, configs: [c]}}, configs: {c: {file: /etc/passwd}}} | has no such file
            {services: {a: {image: a, volumes: ["../../../etc:/e"]}}} | below its own folder
            {services: {a: {image: a, volumes: [{type: bind, source: ./d, target: /d, isDirectory: no}]}}} | folders
            {services: {a: {image: a, labels: [key=$SERVICE_PASSWORD_A]}}} | SERVICE_PASSWORD_A is a secret
            {services: {a: {image: a, environment: ["P=${ADMIN_PASSWORD:?missing}"]}}} | secrets.ADMIN_PASSWORD=PATH
            {services: {a: {image: a, environment: ["M=${MAIL:?missing}"]}}} | --set env.MAIL=VALUE
            """)
    void refusesWithTheLineAndReadsNoFileOfTheMaster(String text, String cause) {
        assertThatThrownBy(() -> TemplateTranslation.of(
                        new Template("a.yaml", text), Choices.NONE, real(false, Optional.empty())))
                .isInstanceOf(TextException.class)
                .hasMessageStartingWith("a.yaml:1")
                .hasMessageContaining(cause);
    }
}
