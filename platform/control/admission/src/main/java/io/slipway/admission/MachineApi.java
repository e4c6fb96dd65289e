package io.slipway.admission;

import io.slipway.client.JoinToken;
import io.slipway.client.Machine;
import io.slipway.http.Peer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes tokens and their machines for the API. */
final class MachineApi {
    private MachineApi() {}

    /** @param text like the fingerprint, empty unless the token has just been created */
    static JoinToken token(io.slipway.admission.JoinToken token, Instant now, String text, String fingerprint) {
        return new JoinToken(
                token.id(),
                Peer.Role.AGENT.word(),
                token.made(),
                token.expires(),
                token.name().orElse(""),
                token.use().map(use -> use.name()).orElse(""),
                token.use().map(use -> use.at()),
                token.state(now),
                token.reuse().map(reuse -> new JoinToken.Reuse(reuse.limit(), reuse.used(), terms(reuse.terms()))),
                text,
                fingerprint);
    }

    static Machine.Listing machines(List<io.slipway.admission.Machine> machines, Census census) {
        return new Machine.Listing(machines.stream()
                .map(machine -> {
                    Optional<Census.Agent> agent =
                            census.at(machine.name()).stream().findFirst();
                    return new Machine(
                            machine.name(),
                            machine.key(),
                            machine.token(),
                            machine.joined(),
                            agent.map(one -> word(one.presence())).orElse("unregistered"),
                            agent.map(Census.Agent::version),
                            census.holdsData(machine.name()),
                            terms(machine.terms()));
                })
                .toList());
    }

    private static Machine.Terms terms(Terms terms) {
        return new Machine.Terms(
                terms.attributes(), terms.isPublic(), terms.forgetAfter().toSeconds(), terms.release());
    }

    private static String word(Census.Presence presence) {
        return presence == Census.Presence.ANSWERS
                ? "active"
                : presence.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
