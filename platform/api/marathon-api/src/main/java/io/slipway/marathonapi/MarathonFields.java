package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;

/**
 * The fields that Marathon has in each of its objects. The values of other fields than the nested objects named here
 * are never looked into, so names that users chose, such as those of variables and labels, are safe.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2</a>
 */
public enum MarathonFields {
    APP("""
    id acceptedResourceRoles args backoffFactor backoffSeconds check cmd constraints container cpus dependencies
    disk env executor executorResources resourceLimits fetch healthChecks instances labels maxLaunchDelaySeconds
    mem gpus networks portDefinitions readinessChecks requirePorts residency role secrets tty upgradeStrategy user
    taskKillGracePeriodSeconds version versionInfo killSelection unreachableStrategy tasksStaged tasksRunning
    tasksHealthy tasksUnhealthy deployments readinessCheckResults tasks lastTaskFailure taskStats"""),
    GROUP("id apps groups pods dependencies version enforceRole"),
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

    @SuppressWarnings("ImmutableEnumChecker") // from Set.of
    private final Set<String> names;

    MarathonFields(String names) {
        this.names = Set.of(names.split("\\s+"));
    }

    boolean has(String name) {
        return names.contains(name);
    }

    /** Removes what Slipway has added from such an object, or from an array of them. */
    public void retainIn(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.retain(names);
            NESTED.forEach((name, nested) -> nested.retainIn(object.path(name)));
        } else {
            json.forEach(this::retainIn);
        }
    }
}
