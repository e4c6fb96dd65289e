package io.slipway.master.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.master.view.MasterView;
import io.slipway.master.view.Shares;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.SchedulerGateway.Withheld;
import java.util.Map;
import java.util.function.Function;

/** {@code /shares}, not in Mesos: the use of resources by role and framework, and why frameworks wait. */
final class SharesPage {
    private SharesPage() {}

    /** @param waitReasons returns why a framework gets no offers, by role */
    static ObjectNode of(MasterView view, Function<FrameworkId, Map<String, Withheld>> waitReasons) {
        Shares shares = Shares.of(view);
        ObjectNode page = JsonNodeFactory.instance.objectNode();
        page.set("total", LegacyResources.of(shares.total()));
        ArrayNode roles = page.putArray("roles");
        for (Shares.OfRole role : shares.roles()) {
            ObjectNode entry = roles.addObject()
                    .put("name", role.role())
                    .put("weight", view.weights().getOrDefault(role.role(), 1.0));
            put(entry, role.use());
        }
        ArrayNode frameworks = page.putArray("frameworks");
        for (Shares.OfFramework framework : shares.frameworks()) {
            ObjectNode entry = frameworks
                    .addObject()
                    .put("id", framework.id().value())
                    .put("name", framework.name())
                    .put("role", framework.role())
                    .put("tasks", framework.tasks())
                    .put("wants_offers", framework.wantsOffers());
            put(entry, framework.use());
            Withheld reason = waitReasons.apply(framework.id()).get(framework.role());
            if (framework.wantsOffers() && reason != null) {
                entry.put("waits_because", reason.message());
            }
        }
        return page;
    }

    private static void put(ObjectNode entry, Shares.Use use) {
        entry.put("share", use.share()).put("dominant_resource", use.dominant());
        entry.set("allocated", LegacyResources.of(use.allocated()));
        entry.set("offered", LegacyResources.of(use.offered()));
    }
}
