package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.resources.Resources;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Offers in the form of Mesos: with the agent's {@code url}, without empty lists, and adapted to the framework's
 * capabilities. Old frameworks compare whole resources, so those without MULTI_ROLE must not get
 * {@code allocation_info}.
 *
 * @see <a href="https://issues.apache.org/jira/browse/MESOS-8237">MESOS-8237</a>
 */
final class OfferForm {
    private final Supplier<AgentUrls> urls;
    private final Endpoint master;

    OfferForm(Supplier<AgentUrls> urls, Endpoint master) {
        this.urls = urls;
        this.master = master;
    }

    ObjectNode of(Offer offer, Set<Capability> capabilities) {
        ObjectNode json = MesosJson.offer(offer);
        shape(json, capabilities);
        return json;
    }

    /** Adapts an offer that is already in JSON. */
    void shape(ObjectNode offer, Set<Capability> capabilities) {
        offer.set("url", urls.get().of(offer.path("hostname").asText(), master));
        for (String list : new String[] {"executor_ids", "attributes"}) {
            if (offer.path(list).isEmpty()) {
                offer.remove(list);
            }
        }
        if (!capabilities.contains(Capability.MULTI_ROLE)) {
            offer.remove("allocation_info");
        }
        offer.path("resources").forEach(resource -> shapeResource((ObjectNode) resource, capabilities));
    }

    private static void shapeResource(ObjectNode resource, Set<Capability> capabilities) {
        if (!capabilities.contains(Capability.MULTI_ROLE)) {
            resource.remove("allocation_info");
        }
        if (capabilities.contains(Capability.RESERVATION_REFINEMENT)) {
            refine(resource);
        }
    }

    /** A reservation in the form of RESERVATION_REFINEMENT. */
    private static void refine(ObjectNode resource) {
        JsonNode role = resource.remove("role");
        JsonNode dynamic = resource.remove("reservation");
        if (!role.asText().equals(Resources.UNRESERVED)) {
            ObjectNode reservation = resource.putArray("reservations").addObject();
            reservation.put("type", dynamic == null ? "STATIC" : "DYNAMIC").set("role", role);
            if (dynamic != null) {
                reservation.setAll((ObjectNode) dynamic);
            }
        }
    }
}
