package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.Set;

/** The events of {@code scheduler.proto}, and offers. {@code message} in {@code failure} is an addition to Mesos. */
final class EventJson {
    /** The status of an executor is that of wait(2). */
    private static final int EXIT_CODE_SHIFT = 8;

    private EventJson() {}

    static ObjectNode write(Event event) {
        ObjectNode object = CommonJson.object();
        if (event instanceof Event.Subscribed subscribed) {
            ObjectNode body = CallJson.open(object, "SUBSCRIBED", "subscribed");
            body.set("framework_id", CommonJson.id(subscribed.frameworkId()));
            body.set("heartbeat_interval_seconds", CommonJson.seconds(subscribed.heartbeatInterval()));
            body.putObject("master_info").put("id", subscribed.masterId());
        } else if (event instanceof Event.Offers offers) {
            CallJson.open(object, "OFFERS", "offers").set("offers", Json.array(offers.offers(), EventJson::write));
        } else if (event instanceof Event.Rescind rescind) {
            CallJson.open(object, "RESCIND", "rescind").set("offer_id", CommonJson.id(rescind.offerId()));
        } else if (event instanceof Event.Update update) {
            CallJson.open(object, "UPDATE", "update").set("status", StatusJson.write(update.status()));
        } else if (event instanceof Event.Failure failure) {
            ObjectNode body = CallJson.open(object, "FAILURE", "failure");
            if (failure.agentId() != null) {
                body.set("agent_id", CommonJson.id(failure.agentId()));
            }
            body.put("message", failure.message());
        } else if (event instanceof Event.Refused refused) {
            CallJson.open(object, "ERROR", "error").put("message", refused.message());
        } else if (event instanceof Event.Message sent) {
            ExecutorJson.address(CallJson.open(object, "MESSAGE", "message"), sent.agentId(), sent.executorId())
                    .put("data", sent.data().base64());
        } else if (event instanceof Event.ExecutorEnded ended) {
            ObjectNode body = ExecutorJson.address(
                            CallJson.open(object, "FAILURE", "failure"), ended.agentId(), ended.executorId())
                    .put("message", ended.message());
            if (ended.exitCode() != null) {
                body.put("status", ended.exitCode() << EXIT_CODE_SHIFT);
            }
        } else if (event instanceof Event.InverseOffers inverse) {
            CallJson.open(object, "INVERSE_OFFERS", "inverse_offers")
                    .set("inverse_offers", Json.array(inverse.offers(), MaintenanceJson::write));
        } else if (event instanceof Event.RescindInverseOffer rescind) {
            CallJson.open(object, "RESCIND_INVERSE_OFFER", "rescind_inverse_offer")
                    .set("inverse_offer_id", CommonJson.id(rescind.id()));
        } else if (event instanceof Event.OperationUpdate update) {
            CallJson.open(object, "UPDATE_OPERATION_STATUS", "update_operation_status")
                    .set("status", ConversionJson.write(update));
        } else if (event instanceof Event.WaitingExplained explained) {
            PriorityJson.write(explained, object.put("type", "HEARTBEAT"));
        } else if (event instanceof Event.Heartbeat) {
            object.put("type", "HEARTBEAT");
        } else {
            throw new IllegalStateException("unknown event " + event);
        }
        return object;
    }

    static Event read(JsonPart part) {
        String type = part.get("type").text();
        switch (type) {
            case "SUBSCRIBED":
                JsonPart subscribed = part.get("subscribed");
                return new Event.Subscribed(
                        subscribed.get("framework_id").as(CommonJson.id(FrameworkId::new)),
                        subscribed.get("heartbeat_interval_seconds", JsonPart::seconds, Duration.ofSeconds(15)),
                        subscribed.get("master_info", info -> info.get("id").text(), ""));
            case "OFFERS":
                return new Event.Offers(part.get("offers").list("offers", EventJson::readOffer));
            case "RESCIND":
                return new Event.Rescind(part.get("rescind").get("offer_id").as(CommonJson.id(OfferId::new)));
            case "UPDATE":
                return new Event.Update(StatusJson.read(part.get("update").get("status")));
            case "FAILURE":
                return readFailure(part.get("failure"));
            case "MESSAGE":
                JsonPart sent = part.get("message");
                return new Event.Message(CommonJson.agentId(sent), ExecutorJson.id(sent), CommonJson.data(sent));
            case "INVERSE_OFFERS":
                return new Event.InverseOffers(
                        part.get("inverse_offers").list("inverse_offers", MaintenanceJson::readInverseOffer));
            case "RESCIND_INVERSE_OFFER":
                return new Event.RescindInverseOffer(part.get("rescind_inverse_offer")
                        .get("inverse_offer_id")
                        .as(CommonJson.id(OfferId::new)));
            case "UPDATE_OPERATION_STATUS":
                return ConversionJson.readUpdate(
                        part.get("update_operation_status").get("status"));
            case "ERROR":
                return new Event.Refused(part.get("error").get("message").text());
            case "HEARTBEAT":
                return part.get("waiting", PriorityJson::readExplained, new Event.Heartbeat());
            default:
                throw part.get("type").wrong("'" + type + "' is not a supported event");
        }
    }

    private static Event readFailure(JsonPart failure) {
        String message = failure.get("message", JsonPart::text, "");
        return failure.find("executor_id") == null
                ? new Event.Failure(failure.maybe("agent_id", CommonJson.id(AgentId::new)), message)
                : new Event.ExecutorEnded(
                        CommonJson.agentId(failure),
                        ExecutorJson.id(failure),
                        failure.maybe("status", status -> status.wholeInt() >> EXIT_CODE_SHIFT),
                        message);
    }

    static ObjectNode write(Offer offer) {
        ObjectNode object = CommonJson.object();
        object.set("id", CommonJson.id(offer.id()));
        object.set("framework_id", CommonJson.id(offer.frameworkId()));
        object.set("agent_id", CommonJson.id(offer.agentId()));
        object.put("hostname", offer.hostname());
        object.set("resources", ResourceJson.write(offer.resources(), offer.role()));
        object.set("attributes", ResourceJson.write(offer.attributes()));
        object.set("executor_ids", Json.array(offer.executors(), CommonJson::id));
        if (offer.unavailability() != null) {
            object.set("unavailability", MaintenanceJson.write(offer.unavailability()));
        }
        if (!offer.claimedVolumes().isEmpty()) {
            object.set("claimed_volumes", CommonJson.sorted(offer.claimedVolumes()));
        }
        if (offer.promisedTo() != null) {
            object.put("promised_to", offer.promisedTo());
        }
        object.putObject("allocation_info").put("role", offer.role());
        return object;
    }

    static Offer readOffer(JsonPart part) {
        return new Offer(
                part.get("id").as(CommonJson.id(OfferId::new)),
                part.get("framework_id").as(CommonJson.id(FrameworkId::new)),
                part.get("agent_id").as(CommonJson.id(AgentId::new)),
                part.get("hostname").text(),
                part.get(
                        "allocation_info",
                        allocation -> allocation.get("role", JsonPart::text, Resources.UNRESERVED),
                        Resources.UNRESERVED),
                part.get("resources", ResourceJson::read, Resources.EMPTY),
                part.get("attributes", ResourceJson::readAttributes, Attributes.NONE),
                part.list("executor_ids", CommonJson.id(ExecutorId::new)),
                part.maybe("unavailability", MaintenanceJson::read),
                Set.copyOf(part.list("claimed_volumes", JsonPart::text)),
                part.maybe("promised_to", JsonPart::text));
    }
}
