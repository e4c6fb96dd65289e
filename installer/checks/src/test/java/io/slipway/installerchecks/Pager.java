package io.slipway.installerchecks;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Receives alerts and heartbeats on a host outside the cluster, which needs BusyBox. */
final class Pager {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final String START = """
            mkdir -p /srv/pager/cgi-bin && cd /srv/pager && touch alerts team beats
            cat >cgi-bin/hook <<'END'
            #!/bin/sh
            printf '%s %s\\n' "$(date +%s%3N)" "$(head -c "${CONTENT_LENGTH:-0}" | tr -d '\\n')" >>"../$QUERY_STRING"
            printf 'Content-Length: 0\\r\\nConnection: close\\r\\n\\r\\n'
            END
            chmod +x cgi-bin/hook && systemd-run busybox httpd -f -p 80 -h /srv/pager
            """;

    /** One problem in a request. */
    record Alert(Instant received, boolean firing, boolean critical, String id, String cause, String next) {}

    private final TestHost host;

    Pager(TestHost host) {
        this.host = host;
        host.root(START);
    }

    String webhook() {
        return "http://" + host.address() + "/cgi-bin/hook?alerts";
    }

    String teamWebhook() {
        return "http://" + host.address() + "/cgi-bin/hook?team";
    }

    String heartbeat() {
        return "http://" + host.address() + "/cgi-bin/hook?beats";
    }

    /** Waits for the first alert after a time whose id begins with this kind and subject. */
    Alert awaitFiring(String kind, String subject, Instant since) {
        return await(true, kind + ":" + subject, since);
    }

    void awaitEnd(Alert alert) {
        await(false, alert.id(), alert.received());
    }

    private Alert await(boolean firing, String id, Instant since) {
        return Await.value(
                (firing ? "the alert " : "the end of ") + id,
                LIMIT,
                () -> alerts().stream()
                        .filter(alert -> alert.firing() == firing && alert.id().startsWith(id))
                        .filter(alert -> !alert.received().isBefore(since))
                        .findFirst()
                        .orElse(null));
    }

    List<Alert> alerts() {
        return read("alerts");
    }

    List<Alert> teamAlerts() {
        return read("team");
    }

    private List<Alert> read(String file) {
        List<Alert> alerts = new ArrayList<>();
        for (String line : lines(file)) {
            for (JsonNode alert :
                    TwoTeams.parse(line.substring(line.indexOf(' '))).path("alerts")) {
                alerts.add(new Alert(
                        received(line),
                        alert.path("status").asText().equals("firing"),
                        alert.path("severity").asText().equals("critical"),
                        alert.path("id").asText(),
                        alert.path("cause").asText(),
                        alert.path("next").asText()));
            }
        }
        return alerts;
    }

    Optional<Instant> lastHeartbeat() {
        return lines("beats").stream().map(Pager::received).max(Comparator.naturalOrder());
    }

    /** Without a line that is still being written. */
    private List<String> lines(String file) {
        return host.root("cd /srv/pager && head -n $(wc -l <%1$s) %1$s".formatted(file))
                .lines()
                .toList();
    }

    private static Instant received(String line) {
        return Instant.ofEpochMilli(Long.parseLong(line.split(" ", 2)[0]));
    }
}
