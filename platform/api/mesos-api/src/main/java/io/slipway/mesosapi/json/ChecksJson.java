package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.CheckInfo;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.ReadinessInfo;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/** {@code CheckInfo} and {@code CheckStatusInfo}, and the additions {@code readiness_check} and {@code readiness}. */
final class ChecksJson {
    private ChecksJson() {}

    static ObjectNode write(CheckInfo check) {
        ObjectNode object = CommonJson.object();
        object.put("type", CheckResults.Kind.of(check.probe()).name());
        if (check.probe() instanceof HealthCheck.Http http) {
            writeHttp(http, object.putObject("http"));
        } else if (check.probe() instanceof HealthCheck.Tcp tcp) {
            object.putObject("tcp").put("port", tcp.port());
        } else if (check.probe() instanceof HealthCheck.Command command) {
            object.withObject("/command/command").put("shell", true).put("value", command.command());
        }
        object.set("delay_seconds", CommonJson.seconds(check.delay()));
        object.set("interval_seconds", CommonJson.seconds(check.interval()));
        return object.set("timeout_seconds", CommonJson.seconds(check.timeout()));
    }

    static CheckInfo readCheck(JsonPart part) {
        HealthCheck.Probe probe = switch (part.get("type").choice(CheckResults.Kind.class)) {
            case HTTP -> readHttp(part.get("http"), true);
            case TCP -> new HealthCheck.Tcp(part.get("tcp").get("port").wholeInt());
            case COMMAND ->
                new HealthCheck.Command(
                        part.get("command").get("command").get("value").text());
        };
        return new CheckInfo(
                probe,
                part.get("delay_seconds", JsonPart::seconds, Duration.ofSeconds(15)),
                part.get("interval_seconds", JsonPart::seconds, Duration.ofSeconds(10)),
                part.get("timeout_seconds", JsonPart::seconds, Duration.ofSeconds(20)));
    }

    static ObjectNode write(ReadinessInfo check) {
        ObjectNode object = CommonJson.object().put("keep_response", check.keepsResponse());
        writeHttp(check.probe(), object.putObject("http"));
        ArrayNode statuses = object.putArray("status_codes");
        check.statuses().stream().sorted().forEach(statuses::add);
        object.set("interval_seconds", CommonJson.seconds(check.interval()));
        return object.set("timeout_seconds", CommonJson.seconds(check.timeout()));
    }

    static ReadinessInfo readReadiness(JsonPart part) {
        return new ReadinessInfo(
                readHttp(part.get("http"), false),
                Set.copyOf(part.list("status_codes", JsonPart::wholeInt)),
                part.get("interval_seconds").seconds(),
                part.get("timeout_seconds").seconds(),
                part.get("keep_response", JsonPart::bool, false));
    }

    private static void writeHttp(HealthCheck.Http http, ObjectNode object) {
        object.put("scheme", http.scheme()).put("port", http.port()).put("path", http.path());
    }

    private static HealthCheck.Http readHttp(JsonPart http, boolean follow) {
        return new HealthCheck.Http(
                http.get("scheme", JsonPart::text, "http"),
                null,
                http.get("port").wholeInt(),
                http.get("path", JsonPart::text, "/"),
                false,
                follow);
    }

    /** Adds the fields to a status. */
    static void write(CheckResults results, ObjectNode status) {
        CheckResults.Check check = results.check();
        if (check != null) {
            ObjectNode result = status.putObject("check_status")
                    .put("type", check.kind().name())
                    .putObject(member(check.kind()));
            Integer code = check.code();
            if (code != null && check.kind() == CheckResults.Kind.TCP) {
                result.put("succeeded", code == 1);
            } else if (code != null) {
                result.put(codeField(check.kind()), code);
            }
        }
        CheckResults.Readiness readiness = results.readiness();
        if (readiness != null) {
            ObjectNode result = status.putObject("readiness")
                    .put("ready", readiness.ready())
                    .put("message", readiness.words());
            CheckResults.Response response = readiness.response();
            if (response != null) {
                result.putObject("response")
                        .put("status", response.status())
                        .put("content_type", response.contentType())
                        .put("body", response.body());
            }
        }
    }

    static CheckResults readResults(JsonPart status) {
        CheckResults results = new CheckResults(
                status.maybe("check_status", ChecksJson::readResult), status.maybe("readiness", ChecksJson::readReady));
        return results.isEmpty() ? CheckResults.NONE : results;
    }

    private static CheckResults.Check readResult(JsonPart part) {
        CheckResults.Kind kind = part.get("type").choice(CheckResults.Kind.class);
        JsonPart result = part.find(member(kind));
        if (result == null) {
            return new CheckResults.Check(kind, null);
        }
        return new CheckResults.Check(
                kind,
                kind == CheckResults.Kind.TCP
                        ? result.maybe("succeeded", flag -> flag.bool() ? 1 : 0)
                        : result.maybe(codeField(kind), JsonPart::wholeInt));
    }

    private static CheckResults.Readiness readReady(JsonPart part) {
        return new CheckResults.Readiness(
                part.get("ready").bool(),
                part.get("message", JsonPart::text, ""),
                part.maybe(
                        "response",
                        response -> new CheckResults.Response(
                                response.get("status").wholeInt(),
                                response.get("content_type").text(),
                                response.get("body").text())));
    }

    private static String member(CheckResults.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static String codeField(CheckResults.Kind kind) {
        return kind == CheckResults.Kind.HTTP ? "status_code" : "exit_code";
    }
}
