package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the masters choose for a Compose template, and what they keep. No container has to run for that. */
@SystemTest
class TemplateOptionsSystemTest {
    @TempDir
    Path folder;

    private Slipway slipway;

    private String cli(int exitCode, String words) {
        Slipway.Outcome done = slipway.cli(words.split(" "));
        assertThat(done.exitCode()).as(done.out() + done.err()).isEqualTo(exitCode);
        return done.out() + done.err();
    }

    private void publish(String name, String tag, String variable) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("templates")).resolve(name + ".yaml"), """
                services:
                  wiki:
                    image: wiki:%s
                    environment: [SERVICE_URL_WIKI_80, KEY=$SERVICE_PASSWORD_KEY, %s]
                """.formatted(
                        tag, variable));
    }

    @Test
    void hostsAndSecretsStayWhileTheTemplateChanges() throws IOException {
        publish("wiki", "1", "COLOUR");
        Path edge = Files.writeString(folder.resolve("edge.yaml"), "{id: /edge, cmd: sleep 1, instances: 0}");
        try (Slipway started = Slipway.asOwner(folder.resolve("home"))) {
            slipway = started;
            cli(0, "deploy -f " + edge);
            cli(0, "team create shop --host *.shop.example.com");
            cli(0, "package repo add ours " + folder.resolve("templates"));

            assertThat(cli(0, "package install wiki --app-id /shop/docs --set env.COLOUR=red"))
                    .contains("Address: https://docs.shop.example.com");
            String key = cli(0, "secret get shop/docs/SERVICE_PASSWORD_KEY");
            cli(0, "package update wiki --app-id /shop/docs --set hosts.WIKI=wiki.shop.example.com");
            publish("wiki", "2.0", "THEME");
            assertThat(cli(0, "package update wiki --app-id /shop/docs")).contains("version 1 -> 2.0");
            cli(0, "package update wiki --app-id /shop/docs --replace --set env.THEME=dark");

            JsonNode app = slipway.json("/v2/apps/shop/docs/wiki").path("app");
            assertThat(app.at("/labels/HAPROXY_0_VHOST").asText()).isEqualTo("wiki.shop.example.com");
            assertThat(app.path("env").fieldNames())
                    .toIterable()
                    .containsExactlyInAnyOrder("SERVICE_URL_WIKI_80", "KEY", "THEME");
            assertThat(cli(0, "secret get shop/docs/SERVICE_PASSWORD_KEY"))
                    .isEqualTo(key)
                    .hasSizeGreaterThan(31);

            publish("monitoring", "9", "THEME");
            cli(0, "package install monitoring --package-version 9 --app-id /shop/other");
            assertThat(cli(1, "package update monitoring --app-id /shop/other --package-version 0.5.0"))
                    .contains("another package with the same name");
        }
    }

    @Test
    void anUpdateTakesNoMorePowersAndRemovesNoOtherApp() throws IOException {
        Path template = Files.createDirectories(folder.resolve("templates")).resolve("vpn.yaml");
        Files.writeString(template, "services: {vpn: {image: vpn, cap_add: [NET_ADMIN]}}");
        Path mine = Files.writeString(folder.resolve("mine.yaml"), "{id: /vpn/mine, cmd: sleep 1, instances: 0}");
        try (Slipway started = Slipway.asOwner(folder.resolve("home"))) {
            slipway = started;
            cli(0, "package repo add ours " + folder.resolve("templates"));
            cli(0, "package install vpn --set service.allow=capability=NET_ADMIN");

            Files.writeString(template, "services: {vpn: {image: vpn, cap_add: [NET_ADMIN], privileged: true}}");
            assertThat(cli(1, "package update vpn")).contains("service.allow=privileged,capability=NET_ADMIN");

            cli(0, "app add " + mine);
            assertThat(cli(1, "package update vpn --set memory.vpn=512")).contains("would also remove /vpn/mine");
            assertThat(cli(1, "package uninstall vpn")).contains("would also remove /vpn/mine");
        }
    }

    @Test
    void aFolderChangesOptionsAfterTheRepositoryHasMovedOn() throws IOException {
        publish("wiki", "1", "THEME");
        Path applied = Files.createDirectories(folder.resolve("applied"));
        String file =
                "{folder: {name: a}, packages: {/wiki: {package: wiki, version: '1', options: {env: {THEME: %s}}}}}";
        try (Slipway started = Slipway.asOwner(folder.resolve("home"))) {
            slipway = started;
            cli(0, "package repo add ours " + folder.resolve("templates"));
            cli(0, "package install wiki --set env.THEME=light");
            publish("wiki", "2.0", "THEME");
            Files.writeString(applied.resolve("folder.yaml"), file.formatted("dark"));

            Slipway.Outcome plan = slipway.cli("apply", applied.toString(), "--dry-run");
            assertThat(plan.out()).as(plan.err()).contains("/wiki/wiki: changes env.THEME", "1 to change");
        }
    }
}
