package io.slipway.definitions.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpecificationTest {
    private static final Json SHOP = Json.parse("""
        {"id":"shop","dependencies":["/db"],
         "apps":[{"id":"cart","labels":{"team":"a"},"dependencies":["/queue"]}],
         "groups":[{"id":"back","dependencies":["../cart"],"apps":[{"id":"pay","instances":4}]}]}
        """);

    @Test
    void findsTheAppsAndDependenciesOfAGroup() {
        Specification shop = Specification.of(SHOP);

        assertThat(shop.ids()).containsExactly("/shop/cart", "/shop/back/pay");
        assertThat(shop.apps().get(0).get("dependencies").texts()).containsExactly("/db", "/queue");
        assertThat(shop.apps().get(1).get("dependencies").texts()).containsExactly("/db", "/shop/cart");
    }

    @Test
    void findsTheLineOfARefusedField() {
        Specification shop = Specification.of(SHOP);
        assertThat(shop.written("(1)/mem")).isEqualTo("/groups(0)/apps(0)/mem");
        assertThat(shop.written("(0)")).isEqualTo("/apps(0)");

        assertThat(Specification.of(Json.parse("{\"id\":\"a\"}")).written("/mem"))
                .isEqualTo("/mem");
        Specification one = Specification.of(Json.parse("{\"id\":\"/g\",\"apps\":[{\"id\":\"a\"}]}"));
        assertThat(one.written("/mem")).isEqualTo("/apps(0)/mem");
        assertThat(one.written("/")).isEqualTo("/apps(0)");
    }

    @Test
    void keepsExistingLabels() {
        Json cart = Specification.of(SHOP).withLabels(Map.of("L", "1")).apps().get(0);

        assertThat(cart.get("labels")).isEqualTo(Json.parse("{\"team\":\"a\",\"L\":\"1\"}"));
    }

    @Test
    void keepsTheNumberOfInstancesByDefault() {
        App cart = new App(Json.parse("{\"id\":\"/shop/cart\",\"instances\":7}"));
        App pay = new App(Json.parse("{\"id\":\"/shop/back/pay\",\"instances\":7}"));

        List<Json> apps = Specification.of(SHOP)
                .keepingInstances(Map.of("/shop/cart", cart, "/shop/back/pay", pay))
                .apps();

        assertThat(apps.get(0).get("instances").number(0)).isEqualTo(7);
        assertThat(apps.get(1).get("instances").number(0)).isEqualTo(4);
        assertThat(new Specification(Json.parse("{\"id\":\"/shop/cart\",\"instances\":null}"))
                        .keepingInstances(Map.of("/shop/cart", cart))
                        .apps()
                        .get(0)
                        .get("instances")
                        .number(0))
                .isEqualTo(7);
    }

    @Test
    void refusesInvalidDefinitions() {
        assertThatThrownBy(() -> Specification.of(Json.parse("{\"cmd\":\"x\"}")))
                .hasMessageContaining("no 'id'");
        assertThatThrownBy(() -> Specification.of(Json.parse("{\"id\":\"/a\",\"apps\":[]}")))
                .hasMessageContaining("/a has no apps");
        assertThatThrownBy(() -> Specification.of(Json.parse("{\"id\":\"/a\",\"apps\":[],\"scaleBy\":2}")))
                .hasMessageContaining("scaleBy");
    }

    @Test
    void aGroupHasPodsWhichKeepTheirInstances() {
        Specification shop = Specification.of(Json.parse("""
                {"id":"shop","apps":[{"id":"db"}],"pods":[{"id":"web","containers":[],"dependencies":["db"]}]}
                """));
        App runs = new App(shop.apps().get(1).with("scaling", Json.object().with("instances", 7)));

        Json pod = shop.keepingInstances(Map.of("/shop/web", runs)).apps().get(1);
        assertThat(pod.at("scaling", "instances").number(0)).isEqualTo(7);
        assertThat(pod.get("dependencies").texts()).containsExactly("/shop/db");
        assertThat(shop.written("/apps(1)/containers")).isEqualTo("/pods(0)/containers");
    }

    @Test
    void theJobInTheFileOfAPodCopiesThatPod() {
        Json pod = Json.parse("""
            {"id":"/shop/web","containers":[{"name":"api"}],"releaseJobs":[{"cmd":"migrate"}]}""");

        assertThat(JobSpecification.of(pod, Specification.of(pod), null)
                        .get(0)
                        .get("from")
                        .text())
                .contains("/shop/web");
    }
}
