package io.slipway.settings;

import io.slipway.runtime.config.Setting;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings with which an agent forwards the output of its tasks. */
public final class LogKeys {
    public static final Setting<Optional<URI>> SYSLOG = Setting.of(
                    "log-syslog",
                    "tcp://HOST:PORT, tls://HOST:PORT or udp://HOST:PORT",
                    text -> address(text, "(tcp|tls|udp)://[^/@]+:[1-9]\\d*"),
                    "Syslog server that gets the output of all tasks.")
            .optional();

    public static final Setting<Optional<URI>> OTLP = Setting.of(
                    "log-otlp",
                    "a URL without a login, such as http://10.0.0.9:4318",
                    text -> address(text, "https?://[^/@?]+(/.*)?"),
                    "OpenTelemetry receiver that gets the output of all tasks, by OTLP over HTTP with JSON."
                            + " Without a path, `/v1/logs` is used.")
            .optional();

    public static final Setting<List<Map.Entry<String, String>>> OTLP_HEADERS = Setting.of(
                    "log-otlp-headers",
                    "NAME=VALUE",
                    LogKeys::header,
                    "Headers of the requests to `log-otlp`, such as `Authorization=Bearer TOKEN`.")
            .or("")
            .list()
            .hidden();

    public static final Setting<Optional<Path>> AUTHORITIES = CommonKeys.file(
            "log-forward-ca",
            "a file",
            "PEM file with the authorities of `log-syslog` and `log-otlp`. Default: those that Java trusts.");

    private LogKeys() {}

    private static URI address(String text, String form) {
        URI uri = URI.create(Setting.require(text, text.matches(form)));
        return Setting.require(uri, uri.getHost() != null && uri.getPort() <= 65_535);
    }

    private static Map.Entry<String, String> header(String text) {
        String[] parts =
                Setting.require(text, text.matches("[A-Za-z0-9_-]+=[ -~]+")).split("=", 2);
        return Map.entry(parts[0], parts[1]);
    }
}
