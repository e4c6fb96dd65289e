package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Quantities;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates what a container runs, with which options, and how it is checked. */
record ContainerSettings(Service service, Draft draft, Notes notes) {
    private static final String TEXTS =
            "user working_dir hostname domainname stop_signal shm_size mac_address runtime uts pid ipc"
                    + " userns_mode cgroup cgroup_parent cpuset cpu_shares cpu_quota cpu_period"
                    + " pids_limit oom_score_adj"
                    + " memswap_limit mem_swappiness";
    private static final String LISTS = "cap_add cap_drop dns_search dns_opt group_add security_opt tmpfs";
    private static final String FLAGS = "init read_only stdin_open oom_kill_disable";
    private static final String PAIRS = "labels sysctls storage_opt";

    static final String FIELDS = String.join(
            " ",
            TEXTS,
            LISTS,
            FLAGS,
            PAIRS,
            "command entrypoint environment privileged tty stop_grace_period ulimits devices"
                    + " dns extra_hosts logging healthcheck");

    /** The options of {@code docker run} that have another name than their field. */
    private static final Map<String, String> OPTIONS = Map.of(
            "working_dir",
            "workdir",
            "userns_mode",
            "userns",
            "cgroup",
            "cgroupns",
            "cpuset",
            "cpuset-cpus",
            "memswap_limit",
            "memory-swap",
            "mem_swappiness",
            "memory-swappiness",
            "dns_opt",
            "dns-option",
            "stdin_open",
            "interactive",
            "labels",
            "label",
            "sysctls",
            "sysctl");

    /** Compose never ends a container that is slow to start, and a database must not be ended while it initialises. */
    private static final int GRACE_SECONDS = 300;

    /** One failed probe takes an instance out of service until the next, and a release waits for the first success. */
    private static final int INTERVAL_MAX_SECONDS = 60;

    /** Succeeds if a TCP socket listens at all addresses. It needs no program but the shell. */
    private static final String LISTENS = "for f in /proc/net/tcp*; do while read -r _ at _ state _; do"
            + " case $state$at in 0A*[!0]*:*) ;; 0A*) exit 0;; esac; done < $f; done; exit 1";

    void translate(ImageFacts image, boolean awaited) {
        notes.attempt(this::command);
        service.get("environment").fields().forEach((name, value) -> {
            if (!value.isNull()) {
                notes.attempt(() -> draft.put("env", name, Json.of(value.text()), value));
            }
        });
        if (isOn("privileged")) {
            draft.set("container/docker/privileged", Json.of(true), service.get("privileged"));
        }
        if (isOn("tty")) {
            draft.set("tty", Json.of(true), service.get("tty"));
        }
        Yaml grace = service.get("stop_grace_period");
        notes.attempt(() -> draft.set("taskKillGracePeriodSeconds", Json.of(Quantities.seconds(grace, 10)), grace));
        options();
        notes.attempt(this::structuredOptions);
        if (!service.isJob()) {
            health(service.get("healthcheck"), image, awaited);
        } else if (service.has("healthcheck")) {
            notes.add(service.get("healthcheck"), "'healthcheck' has no effect for a service that runs to its end");
        }
    }

    /** Compose asks these only for names outside the project, but here they would be asked for all. */
    void nameServers(boolean alone) {
        for (Yaml server : service.get("dns").items()) {
            if (alone) {
                draft.parameter("dns", server.text(), server);
            } else {
                notes.fail(service.get("dns")
                        .wrong("only the cluster's name server knows the other services; remove 'dns'"));
            }
        }
    }

    /** A job has one attempt, and cannot wait for the port itself: a virtual IP may accept before its server does. */
    void awaitDatabase(ImageFacts image) {
        if (image.isDatabase()
                && !service.isJob()
                && !service.has("healthcheck")
                && draft.get("healthChecks").isMissing()
                && Service.commandLine(service.yaml()).matches("(?s)|(-|postgres|mysqld).*")) {
            addCheck(LISTENS, service.get("healthcheck").with("interval", "5s").with("retries", "60"));
        }
    }

    private boolean isOn(String field) {
        return notes.attempt(() -> Quantities.flag(service.get(field)), () -> false);
    }

    private void command() {
        List<String> words = new ArrayList<>(service.get("entrypoint").texts());
        words.addAll(service.get("command").texts());
        if (service.has("entrypoint")) {
            draft.parameter("entrypoint", words.isEmpty() ? "" : words.remove(0), service.get("entrypoint"));
        }
        if (!words.isEmpty()) {
            draft.set("args", Json.texts(words), service.get("command"));
        }
    }

    private void options() {
        each(TEXTS, (option, value) -> {
            if (option.matches("pid|ipc") && value.text().matches("(service|container):.*")) {
                throw value.wrong("'" + option + "' of another container is not supported; containers that share"
                        + " namespaces are a pod");
            } else if (!value.text().isEmpty()) {
                draft.parameter(option, value.text(), value);
            }
        });
        each(LISTS, (option, list) -> list.items().forEach(item -> draft.parameter(option, item.text(), item)));
        each(FLAGS, (option, value) -> draft.parameter(option, String.valueOf(Quantities.flag(value)), value));
        each(PAIRS, this::pairs);
    }

    private void each(String fields, BiConsumer<String, Yaml> translate) {
        Stream.of(fields.split(" "))
                .filter(service::has)
                .forEach(field -> notes.attempt(() ->
                        translate.accept(OPTIONS.getOrDefault(field, field.replace('_', '-')), service.get(field))));
    }

    private void pairs(String option, Yaml pairs) {
        new TreeMap<>(pairs.fields())
                .forEach((name, value) -> draft.parameter(option, name + "=" + value.text(), value));
    }

    private void structuredOptions() {
        pairs(
                "ulimit",
                service.get("ulimits")
                        .mapFields((name, limit) -> limit.isMap()
                                ? limit.withText(limit.get("soft").text() + ":"
                                        + limit.get("hard").text())
                                : limit));
        for (Yaml host : service.get("extra_hosts").items()) {
            draft.parameter("add-host", host.text().replace('=', ':').replaceAll("[\\[\\]]", ""), host);
        }
        for (Yaml device : service.get("devices").items()) {
            draft.parameter(
                    "device",
                    device.isScalar()
                            ? device.text()
                            : Stream.of("source", "target", "permissions")
                                    .filter(device::has)
                                    .map(name -> device.get(name).text())
                                    .collect(Collectors.joining(":")),
                    device);
        }
        Yaml logging = service.get("logging");
        notes.others(logging, "driver options");
        if (logging.get("driver").text().matches("|json-file|local")) {
            pairs("log-opt", logging.get("options"));
        } else {
            notes.add(logging, "'logging' has no effect: the agents keep the output, and forward it by their settings");
        }
    }

    private void health(Yaml check, ImageFacts image, boolean awaited) {
        notes.others(check, "test interval timeout retries start_period start_interval disable");
        boolean asked = awaited || !check.isNull();
        List<String> test = check.has("test") || !asked ? check.get("test").texts() : image.healthTest();
        if (Quantities.flag(check.get("disable")) || test.equals(List.of("NONE")) || !asked) {
            return;
        }
        if (test.isEmpty()) {
            notes.add(
                    check,
                    "no health check of " + image.name()
                            + " is known, so it counts as healthy when it runs; add healthcheck.test");
            return;
        }
        if (test.size() < 2 || !test.get(0).matches("CMD|CMD-SHELL")) {
            throw check.get("test").wrong("expected CMD or CMD-SHELL and a command, such as [CMD, pg_isready]");
        }
        String command =
                test.get(0).equals("CMD") ? "exec " + ShellQuote.ifNeeded(test.subList(1, test.size())) : test.get(1);
        addCheck(command, check);
    }

    private void addCheck(String command, Yaml check) {
        long wanted = seconds(check, "interval");
        long interval = Math.min(wanted, INTERVAL_MAX_SECONDS);
        if (interval < wanted) {
            notes.add(check.get("interval"), "it is checked every " + interval + " s, since connections wait for that");
        }
        int retries = notes.attempt(() -> Quantities.count(check.get("retries"), 0), () -> 0);
        draft.add(
                "healthChecks",
                Json.object()
                        .with("protocol", "COMMAND")
                        .with("command", Json.object().with("value", command))
                        .with("delaySeconds", Quantities.seconds(check.get("start_interval"), Math.min(5, interval)))
                        .with("intervalSeconds", interval)
                        .with("timeoutSeconds", seconds(check, "timeout"))
                        .with(
                                "gracePeriodSeconds",
                                Math.max(GRACE_SECONDS, Quantities.seconds(check.get("start_period"), 0)))
                        .with("maxConsecutiveFailures", (retries == 0 ? 3 : retries) * wanted / interval),
                check);
    }

    private long seconds(Yaml check, String field) {
        long seconds = notes.attempt(() -> Quantities.seconds(check.get(field), 0), () -> 0L);
        return seconds == 0 ? 30 : seconds;
    }
}
