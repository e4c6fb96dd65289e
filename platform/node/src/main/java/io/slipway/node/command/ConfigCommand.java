package io.slipway.node.command;

import io.slipway.node.settings.CommonSettings;
import io.slipway.node.settings.TlsSettings;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.config.Source;
import io.slipway.runtime.config.StrayText;
import io.slipway.runtime.config.Values;
import io.slipway.settings.CommonKeys;
import io.slipway.settings.LogKeys;
import io.slipway.settings.Role;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code slipway config}: checks the configuration of masters and agents. */
@Command(
        name = "config",
        description = "Checks the configuration of a master or an agent.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "check")
final class ConfigCommand {
    private final Map<String, String> environment;

    @Spec
    private @Nullable CommandSpec spec;

    ConfigCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Command(
            name = "check",
            description = "Shows all errors in a configuration file, or the resulting settings.",
            mixinStandardHelpOptions = true,
            footer = {
                "",
                "Examples:",
                "  slipway config check /etc/slipway/master.conf",
                "  slipway config check --role agent agent.conf",
                "",
                "Environment variables (SLIPWAY_...) are taken into account, as they are when the process starts.",
                "Exit codes: 0 valid, 2 invalid."
            })
    int check(
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            description = "master or agent. Required unless the file contains role = ...")
                    @Nullable
                    String wanted,
            @Parameters(paramLabel = "FILE", description = "Configuration file.") Path file) {
        var line = Objects.requireNonNull(spec).commandLine();
        PrintWriter err = line.getErr();
        Source given = Source.file(file);
        Optional<Role> role = role(wanted, given);
        if (role.isEmpty()) {
            given.problems().forEach(problem -> err.println("slipway config check: " + problem));
            err.println(
                    "slipway config check: is this the configuration of a master or an agent? Expected --role master"
                            + " or --role agent, or the line role = master or role = agent in the file.");
            err.flush();
            return 2;
        }
        try {
            Values values = role.get()
                    .read(List.of(
                            given, Source.environment(environment, role.get().settings())));
            CommonSettings.check(role.get(), values);
            List<String> missing = new ArrayList<>(CommonSettings.missingOnMachine(role.get(), values));
            if (role.get() == Role.MASTER) {
                missing.addAll(TlsSettings.givenProblems(values));
            }
            if (!missing.isEmpty()) {
                throw new ConfigException(missing);
            }
            warnings(file, given).forEach(warning -> err.println("slipway config check: warning: " + warning));
            err.flush();
            print(line.getOut(), role.get(), file, values);
            return 0;
        } catch (ConfigException e) {
            e.problems().forEach(problem -> err.println("slipway config check: " + problem));
            err.flush();
            return 2;
        }
    }

    /** Settings that a process accepts, but that are probably mistakes. */
    private static List<String> warnings(Path file, Source given) {
        List<String> warnings =
                new ArrayList<>(CommonSettings.readableSecret(file).stream().toList());
        given.given()
                .forEach((key, value) -> StrayText.in(value.text())
                        .ifPresent(why -> warnings.add(value.origin() + ": " + key + ": " + why)));
        Optional.ofNullable(given.given().get(LogKeys.SYSLOG.key()))
                .filter(value -> value.text().startsWith("udp:"))
                .ifPresent(value -> warnings.add(value.origin() + ": " + LogKeys.SYSLOG.key()
                        + ": UDP loses lines, and nothing can report that; use tcp:// or tls://"));
        return warnings;
    }

    private static Optional<Role> role(@Nullable String wanted, Source given) {
        Source.Given inFile = given.given().get(CommonKeys.ROLE.key());
        String word = wanted != null ? wanted : inFile == null ? "" : inFile.text();
        return Stream.of(Role.values())
                .filter(role -> role.word().equals(word.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    private static void print(PrintWriter out, Role role, Path file, Values values) {
        out.println(file + " is valid for " + (role == Role.AGENT ? "an agent" : "a master") + ":");
        int width = values.lines().stream()
                .mapToInt(one -> one.key().length())
                .max()
                .orElse(0);
        for (Values.Line one : values.lines()) {
            String text = one.text().isEmpty() ? "(not set)" : one.text();
            out.printf("  %-" + width + "s  %s  [%s]%n", one.key(), text, one.origin());
        }
        out.flush();
    }
}
