package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.master.journal.Deactivation;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesoswire.Refusal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The operator's calls about one agent: {@code DRAIN_AGENT}, {@code DEACTIVATE_AGENT}, {@code REACTIVATE_AGENT} and
 * {@code MARK_AGENT_GONE}. In addition to Mesos' fields, a drain has {@code deadline}, {@code finish_limit} (both
 * {@code DurationInfo}) and {@code max_parallel}.
 * {@code AWAIT_AGENT}, which announces a restart of its process, is not a call of Mesos.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/operator-http-api/">Mesos: operator HTTP API</a>
 */
final class AgentCalls {
    /** The types of these calls. */
    static final Set<String> TYPES =
            Set.of("DRAIN_AGENT", "DEACTIVATE_AGENT", "REACTIVATE_AGENT", "MARK_AGENT_GONE", "AWAIT_AGENT");

    private final MasterAccess access;

    AgentCalls(MasterAccess access) {
        this.access = access;
    }

    /** @param type one of {@link #TYPES} */
    CompletionStage<HttpResponse> handle(String type, JsonNode body) {
        String member = type.toLowerCase(Locale.ROOT);
        JsonNode call = body.path(member);
        String value = call.path("agent_id").path("value").asText();
        if (value.isEmpty()) {
            throw new Refusal(400, "Expecting '" + member + ".agent_id.value' to be present");
        }
        AgentId id = new AgentId(value);
        // Asked first, because an agent that is marked as gone has no name any more.
        return access.hostname(id)
                .exceptionally(failure -> Optional.empty())
                .thenCombine(
                        carryOut(type, call, id),
                        (host, answer) -> host.map(name ->
                                        answer.withHeaders(answer.headers().with(HttpResponse.NODE, name)))
                                .orElse(answer));
    }

    private CompletionStage<HttpResponse> carryOut(String type, JsonNode call, AgentId id) {
        return switch (type) {
            case "DRAIN_AGENT" -> {
                Deactivation.Drain order = order(call);
                yield Answers.answer(
                        access.deactivate(
                                id,
                                now -> new Deactivation(
                                        new Deactivation.Drain(
                                                now,
                                                order.maxGrace(),
                                                order.markGone(),
                                                order.deadline(),
                                                order.maxParallel(),
                                                Duration.ZERO,
                                                order.finishLimit()),
                                        false)),
                        known -> answer(known, 400, id));
            }
            case "DEACTIVATE_AGENT" ->
                Answers.answer(
                        access.deactivate(id, now -> Deactivation.WITHOUT_DRAIN), known -> answer(known, 400, id));
            case "REACTIVATE_AGENT" -> Answers.answer(access.reactivate(id), known -> answer(known, 400, id));
            case "MARK_AGENT_GONE" -> Answers.answer(access.markGone(id), known -> answer(known, 404, id));
            case "AWAIT_AGENT" ->
                Answers.answer(
                        access.awaitRestart(id, !call.path("cancel").asBoolean(false)),
                        known -> answer(known, 400, id));
            default -> throw new IllegalStateException("unknown call " + type);
        };
    }

    private static HttpResponse answer(boolean known, int otherwise, AgentId id) {
        return known ? HttpResponse.empty(200) : HttpResponse.text(otherwise, "No agent found with ID '" + id + "'");
    }

    private static Deactivation.Drain order(JsonNode call) {
        try {
            return new Deactivation.Drain(
                    java.time.Instant.EPOCH,
                    duration(call, "max_grace_period"),
                    call.path("mark_gone").asBoolean(false),
                    duration(call, "deadline"),
                    wholeNumber(call.path("max_parallel")),
                    Duration.ZERO,
                    duration(call, "finish_limit"));
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "Failed to validate master::Call: drain_agent." + e.getMessage());
        }
    }

    private static int wholeNumber(JsonNode json) {
        if (json.isMissingNode()) {
            return Deactivation.Drain.DEFAULT_MAX_PARALLEL;
        }
        if (!json.isInt()) {
            throw new IllegalArgumentException("max_parallel: " + json + "; expected a whole number of 1 or more");
        }
        return json.asInt();
    }

    private static @Nullable Duration duration(JsonNode call, String name) {
        JsonNode json = call.path(name);
        if (json.isMissingNode()) {
            return null;
        }
        if (!json.path("nanoseconds").canConvertToLong()) {
            throw new IllegalArgumentException(name + ": " + json + "; expected {\"nanoseconds\":<number>}");
        }
        return Duration.ofNanos(json.path("nanoseconds").asLong());
    }

    /** Adds the state that an operator set: {@code deactivated}, and {@code drain_info} as in Mesos. */
    static void put(@Nullable Deactivation deactivation, ObjectNode agent) {
        agent.put("deactivated", deactivation != null);
        Deactivation.Drain drain = deactivation == null ? null : deactivation.drain();
        if (deactivation == null || drain == null) {
            return;
        }
        ObjectNode info = agent.putObject("drain_info").put("state", deactivation.drained() ? "DRAINED" : "DRAINING");
        ObjectNode config = info.putObject("config");
        if (drain.maxGrace() != null) {
            config.set("max_grace_period", nanoseconds(drain.maxGrace()));
        }
        config.put("mark_gone", drain.markGone());
        if (drain.deadline() != null) {
            config.set("deadline", nanoseconds(drain.deadline()));
        }
        if (drain.finishLimit() != null) {
            config.set("finish_limit", nanoseconds(drain.finishLimit()));
        }
        config.put("max_parallel", drain.maxParallel());
        agent.put("estimated_drain_start_time_seconds", drain.since().getEpochSecond());
    }

    private static ObjectNode nanoseconds(Duration duration) {
        return JsonNodeFactory.instance.objectNode().put("nanoseconds", duration.toNanos());
    }
}
