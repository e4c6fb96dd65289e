package io.slipway.marathonapi;

import io.slipway.marathonapi.AppHealthCheck.Protocol;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads health checks, readiness checks and checks. */
final class CheckReader {
    private CheckReader() {}

    static AppHealthCheck healthCheck(JsonFields fields) {
        String command = fields.object("command", inner -> inner.required("value"));
        Protocol otherwise = command == null ? Protocol.HTTP : Protocol.COMMAND;
        return new AppHealthCheck(
                fields.choice("protocol", Protocol.class, otherwise, Protocol::name),
                fields.text("path"),
                fields.integer("portIndex"),
                fields.has("port") ? AppReader.port(fields, "port", 0) : null,
                command,
                fields.atLeast(0, "gracePeriodSeconds"),
                fields.atLeast(0, "intervalSeconds"),
                fields.atLeast(0, "timeoutSeconds"),
                fields.atLeast(0, "maxConsecutiveFailures"),
                fields.atLeast(0, "delaySeconds"),
                fields.flagOrDefault("ignoreHttp1xx"),
                fields.choice("ipProtocol"));
    }

    static ReadinessCheck readinessCheck(JsonFields fields) {
        Set<Integer> codes = new TreeSet<>(fields.integers("httpStatusCodesForReady"));
        return new ReadinessCheck(
                fields.textOrDefault("name"),
                fields.choice("protocol"),
                fields.textOrDefault("path"),
                fields.textOrDefault("portName"),
                fields.atLeast(1, "intervalSeconds"),
                fields.atLeast(1, "timeoutSeconds"),
                codes.isEmpty() ? Set.of(200) : codes,
                fields.flagOrDefault("preserveLastResponse"));
    }

    static AppCheck check(JsonFields fields) {
        AppCheck.Probe probe = probe(fields);
        int kinds = (fields.has("http") ? 1 : 0) + (fields.has("tcp") ? 1 : 0) + (fields.has("exec") ? 1 : 0);
        if (kinds != 1 || probe == null) {
            fields.findings().broken(fields.path(), "must have exactly one of http, tcp and exec");
        }
        return new AppCheck(
                probe == null ? new AppCheck.Exec("true") : probe,
                fields.atLeast(0, "intervalSeconds"),
                fields.atLeast(0, "timeoutSeconds"),
                fields.atLeast(0, "delaySeconds"));
    }

    private static AppCheck.@Nullable Probe probe(JsonFields fields) {
        AppCheck.Probe http = fields.object(
                "http",
                inner -> new AppCheck.Http(
                        inner.integer("portIndex"),
                        inner.integer("port"),
                        inner.text("path"),
                        inner.choice("scheme"),
                        inner.text("endpoint")));
        AppCheck.Probe tcp = fields.object(
                "tcp",
                inner -> new AppCheck.Tcp(inner.integer("portIndex"), inner.integer("port"), inner.text("endpoint")));
        AppCheck.Probe exec = fields.object("exec", CheckReader::exec);
        return http != null ? http : tcp != null ? tcp : exec;
    }

    private static AppCheck.Exec exec(JsonFields fields) {
        String shell = fields.object("command", inner -> inner.required("shell"));
        if (shell == null) {
            fields.missing("command");
            return new AppCheck.Exec("");
        }
        return new AppCheck.Exec(shell);
    }
}
