package io.slipway.cli.auth;

import io.slipway.client.Auth;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings of single sign-on that pass the check, but fail at Google when somebody logs in. Pure. */
final class GoogleAdvice {
    private GoogleAdvice() {}

    static List<String> of(Auth.Sso sso) {
        List<String> advice = new ArrayList<>();
        if (!sso.issuer().equals("https://accounts.google.com")) {
            return advice;
        }
        if (sso.groupsClaim().equals("groups")) {
            advice.add("Google sends no groups; give roles to addresses and domains with --groups-claim email,hd");
        }
        if (!sso.parameters().containsKey("access_type")) {
            advice.add("Google only issues refresh tokens with"
                    + " --parameter access_type=offline --parameter prompt=consent");
        }
        sso.addresses().stream()
                .filter(address -> address.matches("https?://(?!127\\.|\\[::1])([\\d.]+|\\[.*])(:\\d+)?"))
                .forEach(address -> advice.add(
                        "Google does not redirect to " + address + "; give the cluster's host names with --address"));
        return advice;
    }
}
