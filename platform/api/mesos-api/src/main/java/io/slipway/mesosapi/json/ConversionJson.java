package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Event;
import io.slipway.resources.Resources;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The operations that reserve resources and create volumes, and their results. */
public final class ConversionJson {
    private ConversionJson() {}

    /** Reads the part of an operation or of an operator's call that has the resources. */
    public static Conversion read(Conversion.Type type, JsonPart body, @Nullable String id) {
        Resources more = switch (type) {
            case GROW_VOLUME -> Resources.of(ResourceJson.readOne(body.get("addition")));
            case SHRINK_VOLUME -> {
                JsonPart size = body.get("subtract").get("value");
                yield size.checked(
                        () -> Resources.scalar(Resources.DISK, size.decimal().doubleValue()));
            }
            default -> Resources.EMPTY;
        };
        Resources resources = isResize(type)
                ? Resources.of(ResourceJson.readOne(body.get("volume")))
                : ResourceJson.read(body.get(listName(type)));
        return new Conversion(type, resources, more, id);
    }

    /** The name of the list in operations other than those that change a size. */
    public static String listName(Conversion.Type type) {
        return type == Conversion.Type.CREATE || type == Conversion.Type.DESTROY ? "volumes" : "resources";
    }

    private static boolean isResize(Conversion.Type type) {
        return type == Conversion.Type.GROW_VOLUME || type == Conversion.Type.SHRINK_VOLUME;
    }

    static Conversion read(Conversion.Type type, JsonPart operation) {
        return read(
                type,
                operation.get(type.name().toLowerCase(Locale.ROOT)),
                operation.maybe("id", CommonJson.id(id -> id)));
    }

    static ObjectNode write(Conversion conversion) {
        Conversion.Type type = conversion.type();
        ObjectNode object = CommonJson.object();
        ObjectNode body = CallJson.open(object, type.name(), type.name().toLowerCase(Locale.ROOT));
        ArrayNode resources = ResourceJson.write(conversion.resources(), null);
        body.set(isResize(type) ? "volume" : listName(type), isResize(type) ? resources.get(0) : resources);
        if (type == Conversion.Type.GROW_VOLUME) {
            body.set("addition", ResourceJson.write(conversion.more(), null).get(0));
        } else if (type == Conversion.Type.SHRINK_VOLUME) {
            body.putObject("subtract")
                    .set("value", CommonJson.thousandths(conversion.more().milli(Resources.DISK)));
        }
        if (conversion.id() != null) {
            object.set("id", CommonJson.id(conversion.id()));
        }
        return object;
    }

    static ObjectNode write(Event.OperationUpdate update) {
        ObjectNode status =
                CommonJson.object().put("state", update.state().name()).put("message", update.message());
        status.set("operation_id", CommonJson.id(update.id()));
        status.set("converted_resources", ResourceJson.write(update.converted(), null));
        if (update.agentId() != null) {
            status.set("agent_id", CommonJson.id(update.agentId()));
        }
        return status;
    }

    static Event.OperationUpdate readUpdate(JsonPart status) {
        JsonPart state = status.get("state");
        return new Event.OperationUpdate(
                status.get("operation_id").as(CommonJson.id(id -> id)),
                state.checked(() -> Event.OperationUpdate.State.valueOf(state.text())),
                status.get("message", JsonPart::text, ""),
                status.maybe("agent_id", CommonJson.id(AgentId::new)),
                status.get("converted_resources", ResourceJson::read, Resources.EMPTY));
    }
}
