package io.slipway.admission;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reusable tokens and their machines, as the API shows them. */
final class MachineApi {
    private MachineApi() {}

    record TermsRow(
            Map<String, String> attributes,
            @JsonProperty("public") boolean isPublic,
            @JsonProperty("forget_after_seconds") long forgetAfterSeconds,
            Optional<String> release) {
        static TermsRow of(Terms terms) {
            return new TermsRow(
                    terms.attributes(), terms.isPublic(), terms.forgetAfter().toSeconds(), terms.release());
        }
    }

    record ReuseRow(Optional<Integer> uses, long used, TermsRow terms) {
        static ReuseRow of(JoinToken.Reuse reuse) {
            return new ReuseRow(reuse.limit(), reuse.used(), TermsRow.of(reuse.terms()));
        }
    }

    record Row(
            String name,
            String key,
            String token,
            @JsonProperty("joined_at") Instant joinedAt,
            String state,
            Optional<String> version,
            @JsonProperty("holds_data") boolean holdsData,
            TermsRow terms) {
        static Row of(Machine machine, Census census) {
            Optional<Census.Agent> agent = census.at(machine.name()).stream().findFirst();
            return new Row(
                    machine.name(),
                    machine.key(),
                    machine.token(),
                    machine.joined(),
                    agent.map(one -> word(one.presence())).orElse("unregistered"),
                    agent.map(Census.Agent::version),
                    census.holdsData(machine.name()),
                    TermsRow.of(machine.terms()));
        }

        private static String word(Census.Presence presence) {
            return presence == Census.Presence.ANSWERS
                    ? "active"
                    : presence.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    record Rows(List<Row> machines) {
        static Rows of(List<Machine> machines, Census census) {
            return new Rows(
                    machines.stream().map(machine -> Row.of(machine, census)).toList());
        }
    }
}
