package io.slipway.client;

import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.List;

/**
 * Everything in the cluster that needs a person: {@code /slipway/v1/problems}.
 *
 * @param json the complete response
 */
public record ProblemReport(Json json) {
    /** Critical problems first, then the newest. */
    public List<Item> problems() {
        return json.get("problems").items().stream().map(Item::new).toList();
    }

    /** What the leader cannot check now, such as {@code agent 10.0.0.5}; earlier problems of it stay in the list. */
    public List<String> unchecked() {
        return json.get("unchecked").texts();
    }

    /** When the list was made, by the leader's clock. */
    public Instant at() {
        return Instant.parse(json.get("at").text(""));
    }

    /**
     * One problem.
     *
     * @param json the complete object
     */
    public record Item(Json json) {
        /** The same for as long as it lasts. */
        public String id() {
            return json.get("id").text("");
        }

        /** Such as {@code disk-full}. */
        public String kind() {
            return json.get("kind").text("");
        }

        /** What is behind it, such as {@code crash-loop}; its kind if that has only one cause. */
        public String code() {
            return json.get("code").text(kind());
        }

        /** The app, job, node or other thing that has it. */
        public String subject() {
            return json.get("subject").text("");
        }

        /** That of its workload; empty for a problem of the cluster. */
        public String path() {
            return json.get("path").text("");
        }

        /** One sentence. */
        public String cause() {
            return json.get("cause").text("");
        }

        /** The command to run next. */
        public String next() {
            return json.get("next").text("");
        }

        /** Whether something does not work; otherwise it is a warning. */
        public boolean critical() {
            return json.get("severity").text("").equals("critical");
        }

        /** Its start. */
        public Instant since() {
            return Instant.parse(json.get("since").text(""));
        }
    }
}
