package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.ServiceReports.ClientSettings;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.ShellQuote;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints what a client needs. */
@Command(
        name = "config",
        customSynopsis = "slipway service SERVICE user config [OPTIONS] USER",
        description = "Prints the settings with which a client connects as this user: addresses, password and trusted"
                + " certificates. The format is that of Kafka's own tools and clients; for PostgreSQL, variables"
                + " for a shell.",
        footer = {
            "%nExamples:",
            "  slipway service kafka user config alice > client.properties",
            "  slipway service kafka user config admin --secret kafka/admin > admin.properties",
            "  slipway service postgresql user config app > app.env"
        })
final class UserConfig extends UserCall {
    @Parameters(index = "0", paramLabel = "USER", description = "Name of the user.")
    private String user = "";

    @Option(
            names = "--secret",
            paramLabel = "PATH",
            description = "Secret with the password. Default: SERVICE/users/USER.")
    private String secret = "";

    UserConfig(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        ClientSettings client = service.report("client", Map.of("user", checked(user)), ClientSettings.class);
        String path = secret.isEmpty() ? client.secret().orElse(secret(user)) : secret;
        String protocol = client.protocol().orElse("");
        Map<String, String> variables = new LinkedHashMap<>(client.variables());
        if (variables.isEmpty() && !protocol.startsWith("SASL_")) {
            throw new CommandException(
                    name() + " has no users: clients only need its addresses, which 'slipway service " + name()
                            + " endpoints broker' prints");
        }
        String password = client().secrets()
                .find(path)
                .orElseThrow(() -> new CommandException(
                        "there is no secret '" + path + "'; name the one with the password with --secret"));
        if (!variables.isEmpty()) {
            variables.put("PGPASSWORD", password.replaceFirst("[\r\n]+\\z", ""));
            printVariables(variables);
        } else {
            printProperties(service, client, password);
        }
    }

    private void printVariables(Map<String, String> variables) {
        if (json()) {
            printJson(variables);
        } else {
            variables.forEach((name, value) -> terminal().line("export " + quoted(name + "=" + value)));
        }
    }

    private void printJson(Map<String, String> texts) {
        Map<String, Json> fields = new LinkedHashMap<>();
        texts.forEach((name, value) -> fields.put(name, Json.of(value)));
        terminal().json(Json.object(fields));
    }

    private static String quoted(String word) {
        return word.matches("[\\w=.-]+") ? word : ShellQuote.always(word);
    }

    private void printProperties(StatefulService service, ClientSettings client, String password) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(
                "bootstrap.servers", String.join(",", service.endpoint("broker").address()));
        settings.put("security.protocol", client.protocol().orElse(""));
        settings.put("sasl.mechanism", "SCRAM-SHA-512");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + checked(user)
                        + "\" password=\"" + password.replace("\\", "\\\\").replace("\"", "\\\"") + "\";");
        String authorities = client.authorities().orElse("");
        if (!authorities.isEmpty()) {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.certificates", authorities);
        }
        if (json()) {
            printJson(settings);
        } else {
            settings.forEach((name, value) -> terminal().line(name + "=" + escaped(value)));
        }
    }

    /** A value in a properties file. */
    private static String escaped(String value) {
        StringBuilder escaped = new StringBuilder();
        value.strip().codePoints().forEach(character -> {
            switch (character) {
                case '\\' -> escaped.append("\\\\");
                case '\n' -> escaped.append("\\n");
                case '\r' -> escaped.append("\\r");
                default -> {
                    if (character < ' ' || character > '~') {
                        for (char unit : Character.toChars(character)) {
                            escaped.append(String.format("\\u%04x", (int) unit));
                        }
                    } else {
                        escaped.append((char) character);
                    }
                }
            }
        });
        return escaped.toString();
    }
}
