package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.InverseOffer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.Unavailability;
import java.time.Duration;
import java.time.Instant;

/** {@code Unavailability} and {@code InverseOffer}. */
public final class MaintenanceJson {
    private MaintenanceJson() {}

    /** An {@code Unavailability}. */
    public static ObjectNode write(Unavailability time) {
        ObjectNode object = CommonJson.object();
        object.set("start", CommonJson.nanoseconds(Duration.between(Instant.EPOCH, time.start())));
        if (time.duration() != null) {
            object.set("duration", CommonJson.nanoseconds(time.duration()));
        }
        return object;
    }

    /** Reads an {@code Unavailability}. */
    public static Unavailability read(JsonPart part) {
        Duration duration = part.maybe("duration", CommonJson::nanoseconds);
        if (duration != null && duration.isNegative()) {
            throw part.get("duration").wrong("is negative");
        }
        return new Unavailability(Instant.EPOCH.plus(CommonJson.nanoseconds(part.get("start"))), duration);
    }

    static ObjectNode write(InverseOffer offer) {
        ObjectNode object = CommonJson.object();
        object.set("id", CommonJson.id(offer.id()));
        object.set("framework_id", CommonJson.id(offer.frameworkId()));
        object.set("agent_id", CommonJson.id(offer.agentId()));
        return object.set("unavailability", write(offer.unavailability()));
    }

    static InverseOffer readInverseOffer(JsonPart part) {
        return new InverseOffer(
                part.get("id").as(CommonJson.id(OfferId::new)),
                part.get("framework_id").as(CommonJson.id(FrameworkId::new)),
                CommonJson.agentId(part),
                read(part.get("unavailability")));
    }
}
