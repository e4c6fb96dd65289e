package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.util.List;

/**
 * The state of an app or pod on every node, which the API shows beside its definition.
 *
 * @param nodes how many nodes have an instance or wait for one
 * @param behind why instances keep an earlier version
 */
public record NodeCoverage(int nodes, List<String> behind) {
    /** Its name in the API. */
    public static final String FIELD = "coverage";

    /** Its form in the API. */
    public ObjectNode json() {
        return Json.object().put("nodes", nodes).set("behind", Json.texts(behind));
    }
}
