package io.slipway.scheduler.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.codes.Warning;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceNameOwnersTest {
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant SECOND = FIRST.plusSeconds(60);
    private static final Instant THIRD = SECOND.plusSeconds(60);

    private static Map<String, String> labels(String name) {
        return Map.of(ServiceLabels.NAME, name, ServiceLabels.SCHEME, "http", ServiceLabels.PORT_INDEX, "0");
    }

    private static AppDefinition app(String id, String name) {
        return AppDefinition.of(PathId.absolute(id))
                .cmd("serve")
                .labels(name.isEmpty() ? Map.of() : labels(name))
                .build();
    }

    private static Group tree(AppDefinition... apps) {
        Group root = Group.empty(PathId.ROOT, FIRST);
        for (AppDefinition app : apps) {
            root = root.withApp(app, FIRST);
        }
        return root;
    }

    private static Instant since(AppDefinition app) {
        return app.versionInfo().serviceNameSince();
    }

    @Test
    void anAppOwnsItsServiceNameAsLongAsItKeepsIt() {
        AppDefinition named = Versions.stamp(null, app("/prod", "shop"), FIRST);
        assertThat(since(named)).isEqualTo(FIRST);
        AppDefinition changed = Versions.stamp(named, named.with().cmd("other").build(), SECOND);
        AppDefinition scaled =
                Versions.stamp(changed, changed.with().instances(9).build(), THIRD);
        AppDefinition restarted = Versions.restarted(scaled, THIRD);
        assertThat(since(restarted)).isEqualTo(FIRST);

        AppDefinition renamed = Versions.stamp(restarted, app("/prod", "store"), SECOND);
        assertThat(since(renamed)).isEqualTo(SECOND);
        AppDefinition nameless = Versions.stamp(renamed, app("/prod", ""), SECOND);
        assertThat(since(nameless)).isNull();
        assertThat(since(Versions.stamp(nameless, named, THIRD)))
                .as("a rollback to an earlier version gives up the claim")
                .isEqualTo(THIRD);
    }

    /** Apps that were stored before claims existed come first, as they did in those versions. */
    @Test
    void theOldestClaimWins() {
        AppDefinition old = app("/z", "shop");
        AppDefinition first = Versions.stamp(null, app("/y", "shop"), FIRST);
        AppDefinition second = Versions.stamp(null, app("/a", "shop"), SECOND);
        assertThat(List.of(second, first, old).stream().sorted(ServiceLabels.FIRST))
                .containsExactly(old, first, second);
        assertThat(ServiceLabels.FIRST.compare(app("/a", "shop"), old)).isNegative();
    }

    @Test
    void theLogStoresTheClaimAndTheApiHidesIt() {
        AppDefinition named = Versions.stamp(null, app("/prod", "shop"), FIRST);
        assertThat(AppJson.read(AppJson.stored(named))).isEqualTo(named);
        assertThat(AppJson.write(named).toString()).doesNotContain("Since");
        AppDefinition nameless = Versions.stamp(null, app("/x", ""), FIRST);
        assertThat(AppJson.stored(nameless)).isEqualTo(AppJson.write(nameless));
    }

    @Test
    void aRollbackRestoresTheClaimUnlessAnotherAppTookTheName() {
        AppDefinition named = Versions.stamp(null, app("/prod", "shop"), FIRST);
        AppDefinition waiting = Versions.stamp(null, app("/dev", "shop"), FIRST);
        AppDefinition quick = Versions.stamp(null, app("/quick", "shop"), THIRD);
        assertThat(ServiceNameOwners.isTaken(tree(named, waiting), named, SECOND))
                .isFalse();
        assertThat(ServiceNameOwners.isTaken(tree(waiting, quick), named, SECOND))
                .isTrue();
        assertThat(ServiceNameOwners.isTaken(tree(quick), app("/x", ""), SECOND))
                .isFalse();
        assertThat(since(Versions.reverted(named, false, THIRD))).isEqualTo(FIRST);
        assertThat(since(Versions.reverted(named, true, THIRD))).isEqualTo(THIRD);
    }

    @Test
    void warnsWhenAServiceNameBelongsToAnotherApp() throws IOException {
        Group root = tree(
                Versions.stamp(null, app("/prod/shop", "shop"), FIRST),
                Versions.stamp(null, app("/a/shop", "shop"), SECOND));
        assertThat(warnings(root, "{'apps':[{'id':'/prod/shop','labels':L},{'id':'/b','cmd':'x'}]}"))
                .isEmpty();
        assertThat(warnings(
                        root,
                        "{'apps':[{'id':'/a/shop','labels':L}],'groups':[{'id':'/dev','apps':"
                                + "[{'id':'shop','labels':L}]}]}"))
                .containsExactly(
                        "the service name 'shop' of /a/shop still belongs to /prod/shop, which had it first:"
                                + " /service/shop/ routes to that app; choose another",
                        "the service name 'shop' of /dev/shop still belongs to /prod/shop, which had it first:"
                                + " /service/shop/ routes to that app; choose another");
        assertThat(warnings(tree(), "{'apps':[{'id':'/b','labels':L},{'id':'/a','labels':L}]}"))
                .as("two new apps in one request")
                .singleElement()
                .asString()
                .startsWith("the service name 'shop' of /b still belongs to /a");
    }

    private static List<String> warnings(Group root, String group) throws IOException {
        ObjectMapper json = new ObjectMapper();
        String text =
                group.replace("L", json.writeValueAsString(labels("shop"))).replace('\'', '"');
        JsonNode body = json.readTree(text);
        GroupUpdate update = new AppRequests().group(body, PathId.ROOT);
        return Warning.messages(ServiceNameOwners.warnings(root, update));
    }
}
