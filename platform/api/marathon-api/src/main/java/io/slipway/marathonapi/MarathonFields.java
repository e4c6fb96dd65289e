package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.catalogue.Catalogue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The fields that Marathon has in each of its objects. The values of other fields than the nested objects named here
 * are never looked into, so names that users chose, such as those of variables and labels, are safe.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2</a>
 */
public enum MarathonFields {
    APP(Catalogue.names("App", field -> !field.isAdded())),
    GROUP(Catalogue.names("Group", field -> !field.isAdded())),
    TASK("""
    appId healthCheckResults host id ipAddresses ports servicePorts slaveId state stagedAt startedAt version
    localVolumes checkResult region zone role"""),
    FAILURE("appId host message state taskId timestamp version slaveId"),
    DEPLOYMENT("id version affectedApps affectedPods steps currentActions currentStep totalSteps"),
    QUEUE_ITEM("count delay since processedOffersSummary lastUnusedOffers app pod role"),
    UNUSED_OFFER("offer reason timestamp"),
    API_POST_EVENT("eventType timestamp clientIp uri appDefinition"),
    /** The object around what was asked for. */
    ENVELOPE("app apps * task tasks queue");

    private static final Map<String, MarathonFields> NESTED = Map.of(
            "app",
            APP,
            "apps",
            APP,
            "*",
            APP,
            "appDefinition",
            APP,
            "groups",
            GROUP,
            "task",
            TASK,
            "tasks",
            TASK,
            "lastTaskFailure",
            FAILURE,
            "queue",
            QUEUE_ITEM,
            "lastUnusedOffers",
            UNUSED_OFFER);

    private static final List<String> SET_BY_USERS =
            Catalogue.names("App", field -> field.isAdded() && !field.isOfResponses());

    @SuppressWarnings("ImmutableEnumChecker") // from Set.copyOf
    private final Set<String> names;

    MarathonFields(String names) {
        this(List.of(names.split("\\s+")));
    }

    MarathonFields(List<String> names) {
        this.names = Set.copyOf(names);
    }

    /**
     * Removes what Slipway has added from such an object, or from an array of them.
     *
     * @return a warning if that has made a definition incomplete; otherwise nothing
     */
    public List<String> retainIn(JsonNode json) {
        Set<String> removed = new TreeSet<>();
        retainIn(json, removed);
        return removed.isEmpty()
                ? List.of()
                : List.of("this response leaves out fields that are set (" + String.join(", ", removed)
                        + "), because marathon-python has the same User-Agent and fails on them; send the header '"
                        + Additions.HEADER + ": all' to get them");
    }

    private void retainIn(JsonNode json, Set<String> removed) {
        if (json instanceof ObjectNode object) {
            if (this == APP) {
                SET_BY_USERS.stream().filter(object::has).forEach(removed::add);
                for (JsonNode volume : object.at("/container/volumes")) {
                    if (volume instanceof ObjectNode fields && fields.remove("named") != null) {
                        removed.add("named");
                    }
                }
            }
            object.retain(names);
            NESTED.forEach((name, nested) -> nested.retainIn(object.path(name), removed));
        } else {
            json.forEach(element -> retainIn(element, removed));
        }
    }
}
