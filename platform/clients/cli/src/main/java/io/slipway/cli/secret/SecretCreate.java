package io.slipway.cli.secret;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Secret;
import io.slipway.client.json.Json;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.TextReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a secret. */
@Command(
        name = "create",
        description = {
            "Creates a secret.",
            "The value is prompted for on a terminal, otherwise read from standard input. It is never an"
                    + " argument, because other users of the machine can see arguments. The newline after a single"
                    + " line is removed."
        },
        footer = {
            "%nExamples:",
            "  slipway secret create shop/db-password",
            "  slipway secret create shop/db-password --generate",
            "  slipway secret create shop/tls-key --value-file key.pem",
            "  pwgen 20 1 | slipway secret create shop/db-password --replace --restart",
            "%nRunning tasks keep the old value until they are restarted. 'slipway secret rollback' restores it."
        })
final class SecretCreate extends ApiCommand {
    private static final int GENERATED_BYTES = 20;

    @Parameters(paramLabel = "PATH", description = "Name of the secret, such as shop/db-password.")
    private String path = "";

    @Option(
            names = "--value-file",
            paramLabel = "FILE",
            description = "Read the value from a file. Use - for standard input.")
    private @Nullable Path file;

    @Option(names = "--generate", description = "Generate a value of 40 letters and digits.")
    private boolean generate;

    @Option(names = "--replace", description = "Replace the value of an existing secret.")
    private boolean replace;

    @Option(names = "--restart", description = "Restart the apps and pods that use the secret.")
    private boolean restart;

    @Mixin
    private Restarts restarts = new Restarts();

    SecretCreate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (generate && file != null) {
            throw CommandException.usage("--generate and --value-file cannot be used together");
        }
        restarts.check(restart);
        Outcome outcome = put(value());
        boolean made = outcome == Outcome.CREATED;
        if (!json()) {
            terminal()
                    .line("Secret " + path + outcome.words
                            + (generate ? " 'slipway secret get " + path + "' shows the value." : ""));
        }
        List<String> restarted = made && !restart
                ? List.of()
                : outcome == Outcome.UNCHANGED && restart
                        ? restarts.run(context(), client(), path, user -> user.outdated() > 0)
                        : restarts.afterChange(context(), client(), path, restart);
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("path", path)
                            .with("replaced", !made)
                            .with("changed", outcome != Outcome.UNCHANGED)
                            .with("restarted", Json.texts(restarted)));
        }
    }

    private enum Outcome {
        CREATED(" was created."),
        CHANGED(" has a new value."),
        UNCHANGED(" is unchanged.");

        final String words;

        Outcome(String words) {
            this.words = words;
        }
    }

    private Outcome put(String value) {
        try {
            client().secrets().create(path, value);
            return Outcome.CREATED;
        } catch (ClientException e) {
            if (e.status() != 409 || !replace) {
                throw e;
            }
        }
        Optional<Secret.Version> before = version();
        // Only a secret from before there were versions has to be read.
        boolean dated = before.filter(version -> !version.created().isEmpty()).isPresent();
        boolean equal = !dated && client().secrets().find(path).equals(Optional.of(value));
        client().secrets().change(path, value);
        return equal || (dated && before.equals(version())) ? Outcome.UNCHANGED : Outcome.CHANGED;
    }

    private Optional<Secret.Version> version() {
        try {
            return client().secrets()
                    .describe(path)
                    .flatMap(secret -> secret.versions().stream().findFirst());
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private String value() {
        if (generate) {
            return Ids.secure().hex(GENERATED_BYTES);
        }
        String value = file == null
                ? context().typed("Value of " + path).orElseGet(() -> text(input(), "the input"))
                : text(file.toString().equals("-") ? input() : bytes(file), file.toString());
        if (value.isEmpty()) {
            throw CommandException.usage("the value is empty; type it, pipe it in, or name a file with --value-file");
        }
        return value;
    }

    private byte[] input() {
        try {
            return context().in().readAllBytes();
        } catch (IOException e) {
            throw new CommandException("cannot read standard input: " + e.getMessage());
        }
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw CommandException.usage("there is no file " + file);
        } catch (IOException e) {
            throw new CommandException("cannot read " + file + ": " + e);
        }
    }

    /** Keeps the ends of several lines as they are, because a task may need the exact file. */
    private static String text(byte[] bytes, String from) {
        String text;
        try (InputStream utf8 = TextReader.toUtf8(new ByteArrayInputStream(bytes), null)) {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(utf8.readAllBytes()))
                    .toString();
        } catch (IOException e) {
            throw CommandException.usage(from + " is not text in UTF-8; encode it first, for example with base64");
        }
        boolean line = text.indexOf('\n') == text.length() - 1;
        return line ? text.replaceFirst("\\r?\\n\\z", "") : text;
    }
}
