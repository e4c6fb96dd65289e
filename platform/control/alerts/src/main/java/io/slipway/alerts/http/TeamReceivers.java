package io.slipway.alerts.http;

import io.slipway.alerts.state.AlertsCore;
import io.slipway.alerts.state.Outbox;
import io.slipway.alerts.state.Receiver;
import io.slipway.http.HttpError;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What the owners of teams may do with receivers. A receiver belongs to a team if it is named after it, and only gets
 * its problems. So operators can watch a team through a receiver that the team cannot touch. Pure.
 */
record TeamReceivers(AlertsApi.User user) {
    private static final int RECEIVERS_MAX = 10;

    private static Optional<String> teamOf(Receiver receiver) {
        List<String> teams = receiver.route().teams();
        return teams.stream()
                .findFirst()
                .filter(team -> teams.size() == 1
                        && !receiver.route().fallback()
                        && (receiver.name() + "-").startsWith(team + "-"));
    }

    boolean manages(Receiver receiver) {
        return user.operates()
                || teamOf(receiver).filter(user.owned()::containsKey).isPresent();
    }

    /** @throws HttpError 403 unless the user manages it */
    Receiver own(Receiver receiver) {
        if (!manages(receiver)) {
            String team = user.owned().keySet().stream().sorted().findFirst().orElse("TEAM");
            throw new HttpError(
                    403,
                    user.name() + " may not manage the receiver '" + receiver.name()
                            + "'. An owner's receiver is named after the team,"
                            + " and gets only its problems: slipway alert add " + team + "-chat --team " + team);
        }
        return receiver;
    }

    /**
     * Returns a new or changed receiver if the user may store it.
     *
     * @param givesToken whether its token is from this request
     */
    Receiver checked(Receiver wanted, boolean givesToken, AlertsCore state) {
        if (user.operates()) {
            return wanted;
        }
        String team = teamOf(own(wanted)).orElseThrow();
        Optional<Receiver> old =
                state.outbox(wanted.name()).map(Outbox::receiver).map(this::own);
        if (old.filter(one -> one.address().equals(wanted.address())).isEmpty()) {
            checkHost(team, URI.create(wanted.address().url()));
            Fields.check(
                    givesToken || wanted.address().token().isEmpty(),
                    "the stored token is for the earlier address; give it again, or an empty one");
        }
        if (old.isEmpty()
                && state.outboxes().stream()
                                .filter(one -> teamOf(one.receiver()).equals(Optional.of(team)))
                                .count()
                        >= RECEIVERS_MAX) {
            throw new HttpError(409, "the team " + team + " has " + RECEIVERS_MAX + " receivers already; remove one");
        }
        return wanted;
    }

    private void checkHost(String team, URI url) {
        int usual = url.getScheme().equals("https") ? 443 : 80;
        int port = url.getPort() < 0 ? usual : url.getPort();
        String host = url.getHost().toLowerCase(Locale.ROOT);
        List<String> forms = port == usual ? List.of(host, host + ":" + port) : List.of(host + ":" + port);
        if (user.owned().getOrDefault(team, List.of()).stream()
                .noneMatch(allowed -> forms.stream()
                        .anyMatch(form -> allowed.startsWith("*.")
                                ? form.endsWith(allowed.substring(1))
                                : form.equals(allowed)))) {
            throw new HttpError(
                    403,
                    "the team " + team + " may not send alerts to " + forms.get(0)
                            + ". An admin allows that with: slipway team update " + team + " --receiver-host "
                            + forms.get(0));
        }
    }
}
