package io.slipway.cli.auth;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings of single sign-on that pass the check, but fail at Google when somebody logs in. Pure. */
final class GoogleAdvice {
    private GoogleAdvice() {}

    static List<String> of(Json sso) {
        List<String> advice = new ArrayList<>();
        if (!sso.get("issuer").text("").equals("https://accounts.google.com")) {
            return advice;
        }
        if (sso.get("groupsClaim").text("").equals("groups")) {
            advice.add("Google sends no groups; give roles to addresses and domains with --groups-claim email,hd");
        }
        if (sso.at("parameters", "access_type").isMissing()) {
            advice.add("Google only issues refresh tokens with"
                    + " --parameter access_type=offline --parameter prompt=consent");
        }
        sso.get("addresses").texts().stream()
                .filter(address -> address.matches("https?://(?!127\\.|\\[::1])([\\d.]+|\\[.*])(:\\d+)?"))
                .forEach(address -> advice.add(
                        "Google does not redirect to " + address + "; give the cluster's host names with --address"));
        return advice;
    }
}
