package io.slipway.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodSpecs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatchTest {
    @Test
    void aReleaseWaitsForTheShortNameOfAPod() {
        String json = """
            {"id":"/shop/cart","networks":[{"mode":"container/bridge"}],"containers":[
             {"name":"side","resources":{"cpus":1,"mem":32},"image":{"kind":"DOCKER","id":"x"}},
             {"name":"web","resources":{"cpus":1,"mem":32},"image":{"kind":"DOCKER","id":"x"},
              "endpoints":[{"name":"http","containerPort":80,"hostPort":0}]}]}""";
        PodDefinition pod = PodSpecs.read(Json.parse(json), null).pod();
        Endpoint instance =
                new Endpoint("s", "host", List.of(31000), Endpoint.State.READY, 10, Map.of("side", "s", "web", "w"));

        assertThat(Watch.all(new AppEndpoints(pod, () -> List.of(instance)), Watch.Purpose.RELEASE))
                .filteredOn(watch -> watch.kinds().contains(ProxyKind.VIP))
                .extracting(Watch::task)
                .containsExactly("w");
    }
}
