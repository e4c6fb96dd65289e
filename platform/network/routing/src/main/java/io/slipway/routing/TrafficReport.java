package io.slipway.routing;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Refusal;
import io.slipway.endpoints.RouteAnswers;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a proxy reports about its requests.
 *
 * @param kind load balancers leave it out
 * @param task that of the load balancer itself
 * @param floating its floating address
 * @param holds whether its host has that now
 */
record TrafficReport(
        String id,
        String host,
        Optional<ProxyKind> kind,
        Optional<String> task,
        Optional<String> floating,
        Optional<Boolean> holds,
        @JsonSetter(contentNulls = Nulls.FAIL) List<OfTask> tasks,
        @JsonSetter(contentNulls = Nulls.FAIL) List<Refusal> refused,
        @JsonSetter(contentNulls = Nulls.FAIL) List<Proxies.Fault> faults,
        @JsonSetter(contentNulls = Nulls.FAIL) List<Proxies.Backends> backends,
        @JsonSetter(contentNulls = Nulls.FAIL) List<RouteAnswers.Report> routes) {
    static final JsonCodec JSON = new JsonCodec(JsonForms.LONG_OR_TEXT);

    private static final int NAME_MAX = 255;

    TrafficReport {
        if (Stream.of(id, host).anyMatch(name -> name.isEmpty() || name.length() > NAME_MAX)) {
            throw new IllegalArgumentException("id and host: expected 1 to " + NAME_MAX + " characters");
        }
    }

    /** The numbers are boxed, so that a missing one is an error. */
    record OfTask(String task, Long weight, Long open, Long requests, Long errors, Long millis) {
        OfTask {
            if (Stream.of(weight, open, requests, errors, millis).anyMatch(count -> count < 0)) {
                throw new IllegalArgumentException("weight, open, requests, errors and millis: expected 0 or more");
            }
        }

        TaskTraffic traffic() {
            return new TaskTraffic(
                    (int) Math.min(Endpoint.WEIGHT_MAX, weight), open, new Counts(requests, errors, millis));
        }
    }

    Proxies.About about() {
        return new Proxies.About(task.orElse(""), refused, faults, backends);
    }
}
