package io.slipway.deploy.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.FolderReader;
import io.slipway.deploy.apply.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviewTermsTest {
    @Test
    void theLoginOfAPreviewGoesBeforeEachHost(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("folder.yaml"),
                "folder: {name: a, path: /shop/pr, preview: {cpus: 9, mem: 9Gi, login: {fromSecret: shop/pr/login}}}");
        Files.writeString(folder.resolve("apps.yaml"), """
                id: /shop/pr
                apps:
                  - {id: web, cmd: x, labels: {HAPROXY_GROUP: external, HAPROXY_0_PORT: "9107"}}
                  - {id: own, cmd: x, hosts: own.test, login: {fromSecret: shop/own}}
                  - {id: worker, cmd: x}
                """);
        Source source = new FolderReader(folder, Map.of()).read(List.of());
        PreviewTerms terms = PreviewTerms.of(source);
        List<Json> apps =
                terms.protect(source).objects().stream().map(Declared::json).toList();

        assertThat(apps)
                .map(app -> app.at("labels", "HAPROXY_0_LOGIN").text("") + " "
                        + app.get("secrets").fields().keySet())
                .containsExactlyInAnyOrder("shop/pr/login [shop/pr/login]", "shop/own [shop/own]", " []");
        assertThat(terms.objections(apps)).isEmpty();
        assertThat(terms.objections(
                        source.objects().stream().map(Declared::json).toList()))
                .singleElement()
                .asString()
                .startsWith("/shop/pr/web would be at edge without the login");
    }
}
