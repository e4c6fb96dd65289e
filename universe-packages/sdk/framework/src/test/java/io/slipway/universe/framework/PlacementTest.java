package io.slipway.universe.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlacementTest {
    private static PendingTask pending(String name, double cpus, long memoryMb, String jdk) {
        return new PendingTask(name, new Size(cpus, memoryMb, 0), Map.of(), jdk);
    }

    private static Offer offer(String name, String resources, String attributes) {
        return new Offer(
                new OfferId(name),
                new FrameworkId("f"),
                new AgentId(name),
                name,
                "jenkins",
                Resources.parse(resources),
                Attributes.parse(attributes));
    }

    @Test
    void spreadsTasksOverOffersWithMostFreeCpus() {
        Offer small = offer("small", "cpus:2;mem:4096", "jdk:{17}");
        Offer large = offer("large", "cpus:3;mem:4096", "jdk:{17}");
        List<PendingTask> tasks =
                List.of(pending("a", 1, 1024, "17-"), pending("b", 1, 1024, "17-"), pending("c", 1, 1024, "17-"));

        Map<Offer, List<Framework.Launch>> placed = Placement.place(tasks, List.of(small, large));

        assertThat(placed.get(large)).extracting(one -> one.task().key()).containsExactly("a", "c");
        assertThat(placed.get(small)).extracting(one -> one.task().key()).containsExactly("b");
    }

    @Test
    void usesReservedResourcesFirst() {
        Offer offer = offer("one", "cpus(jenkins):0.5;cpus:2;mem:4096", "jdk:{17}");

        Map<Offer, List<Framework.Launch>> placed =
                Placement.place(List.of(pending("a", 2, 512, "17-")), List.of(offer));

        assertThat(placed.get(offer))
                .extracting(Framework.Launch::resources)
                .containsExactly(Resources.parse("cpus(jenkins):0.5;cpus:1.5;mem:512"));
    }

    @Test
    void taskWithoutAFittingOfferDoesNotBlockOthers() {
        Offer offer = offer("one", "cpus:2;mem:4096", "jdk:{17}");

        Map<Offer, List<Framework.Launch>> placed =
                Placement.place(List.of(pending("big", 8, 512, "17-"), pending("a", 1, 512, "17-")), List.of(offer));

        assertThat(placed.get(offer)).extracting(one -> one.task().key()).containsExactly("a");
    }

    @Test
    void placesTasksWhereASupportedJdkIs() {
        Offer old = offer("old", "cpus:9;mem:4096", "jdk:{11}");
        Offer fresh = offer("fresh", "cpus:2;mem:4096", "jdk:{11,21}");

        assertThat(Placement.place(List.of(pending("a", 1, 512, "17-")), List.of(old, fresh)))
                .containsOnlyKeys(fresh);
        assertThat(Placement.place(List.of(pending("a", 1, 512, "8-11")), List.of(old, fresh)))
                .containsOnlyKeys(old);
        assertThat(Placement.place(List.of(pending("a", 1, 512, "17")), List.of(old, fresh)))
                .isEmpty();
    }

    @Test
    void placesTasksWhereTheRequiredAttributesAre() {
        Offer plain = offer("plain", "cpus:9;mem:4096", "jdk:{17}");
        Offer docker = offer("docker", "cpus:2;mem:4096", "jdk:{11};docker:yes");

        assertThat(Placement.place(List.of(requiring("docker", "yes")), List.of(plain, docker)))
                .as("a task without Java versions runs everywhere")
                .containsOnlyKeys(docker);
        assertThat(Placement.place(List.of(requiring("jdk", "17")), List.of(plain, docker)))
                .containsOnlyKeys(plain);
        assertThat(Placement.place(List.of(requiring("docker", "")), List.of(plain, docker)))
                .as("an empty value accepts any")
                .containsOnlyKeys(docker);
    }

    private static PendingTask requiring(String attribute, String value) {
        return new PendingTask("a", new Size(1, 512, 0), Map.of(attribute, value), null);
    }
}
