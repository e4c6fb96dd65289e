package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Everything in the cluster that needs a person: {@code /slipway/v1/problems}.
 *
 * @param problems critical ones first, then the newest
 * @param total how many match, whatever the limit
 * @param unchecked what the leader cannot check now, such as {@code agent 10.0.0.5}; earlier problems of it stay in
 *     the list
 * @param at when the list was made, by the leader's clock
 */
public record ProblemReport(List<Item> problems, int total, List<String> unchecked, Instant at) implements JsonRecord {
    /**
     * One problem.
     *
     * @param id the same for as long as it lasts
     * @param kind such as {@code disk-full}
     * @param severity {@code critical} or {@code warning}
     * @param subject the app, job, node or other thing that has it
     * @param path that of its workload; empty for a problem of the cluster
     * @param cause one sentence
     * @param next the command to run next
     * @param causeCode what is behind it, such as {@code crash-loop}, if its kind has several causes
     */
    public record Item(
            String id,
            String kind,
            String severity,
            String subject,
            String path,
            String cause,
            Instant since,
            String next,
            @JsonProperty("code") Optional<String> causeCode)
            implements JsonRecord {
        /** Returns what is behind it; its kind if that has only one cause. */
        public String code() {
            return causeCode.orElse(kind);
        }

        /** Returns whether something does not work; otherwise it is a warning. */
        public boolean critical() {
            return severity.equals("critical");
        }
    }
}
