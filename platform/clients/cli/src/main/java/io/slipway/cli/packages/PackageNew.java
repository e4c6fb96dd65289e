package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.packages.source.NewPackage;
import io.slipway.packages.source.SourceNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates the source of a package. */
@Command(
        name = "new",
        description = {
            "Creates the source of a package that can be installed as it is, to be changed by you.",
            "Without --maven or --archive it is an example that writes messages to its log."
        },
        footer = {
            "%nExamples:",
            "  slipway package new hello",
            "  slipway package new wiremock --maven org.wiremock:wiremock-standalone:3.9.1 \\",
            "      --cmd \"exec java -cp 'program/*' wiremock.Run --port $PORT0\"",
            "  slipway package new tool --archive https://example.com/tool-1.0.tar.gz \\",
            "      --cmd 'exec program/tool-1.0/bin/tool'",
            "%nThe files of the program are in the folder 'program' of the task. If the command uses $PORT0, the app",
            "gets a port and a health check."
        })
final class PackageNew extends ApiCommand {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*[a-z0-9]");

    @Parameters(paramLabel = "NAME", description = "Name of the package.")
    private String name = "";

    @Option(
            names = "--folder",
            paramLabel = "FOLDER",
            defaultValue = "packages",
            description = "Folder with your packages. Default: ${DEFAULT-VALUE}.")
    private Path folder = Path.of("packages");

    @Option(names = "--maven", paramLabel = "COORDINATES", description = "Run a program from a Maven repository.")
    private String maven = "";

    @Option(names = "--archive", paramLabel = "URL", description = "Run a program from a file or archive.")
    private String archive = "";

    @Option(names = "--cmd", paramLabel = "COMMAND", description = "Command that starts the program.")
    private String command = "";

    PackageNew(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        check();
        String address = maven.isEmpty() ? archive : maven.startsWith("mvn:") ? maven : "mvn:" + maven;
        Path release = folder.resolve(SourceNames.path(name, 0));
        if (Files.exists(release)) {
            throw new CommandException(
                    "the package '" + name + "' exists already in " + release + "; nothing was changed.");
        }
        List<String> written = write(release, new NewPackage(name, address, command).files());
        if (json()) {
            terminal().json(Json.object().with("folder", release.toString()).with("files", Json.texts(written)));
            return;
        }
        terminal().line("Created " + release + " with " + String.join(", ", written) + ".");
        terminal().line("Next:");
        if (!maven.isEmpty()) {
            terminal().line("  slipway package lock " + release + "    pin the Maven files");
        }
        terminal().line("  slipway package validate " + folder);
        terminal()
                .line("  slipway package repo add ours \"file://" + (folder.isAbsolute() ? "" : "$PWD/") + folder
                        + "\"");
        terminal().line("  slipway package install " + name + " --wait");
    }

    private void check() {
        if (!NAME.matcher(name).matches()) {
            String near =
                    name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^[^a-z]+|-+$", "");
            throw CommandException.usage("'" + name + "' is not a valid package name; expected lower-case letters,"
                    + " digits and dashes, starting with a letter"
                    + (NAME.matcher(near).matches() ? ", such as '" + near + "'." : "."));
        }
        if (!maven.isEmpty() && !archive.isEmpty()) {
            throw CommandException.usage("--maven and --archive exclude each other.");
        }
        boolean program = !maven.isEmpty() || !archive.isEmpty();
        if (program && command.isBlank()) {
            throw CommandException.usage("--cmd is missing: the command that starts the program, such as"
                    + " --cmd \"exec java -cp 'program/*' com.example.Main\".");
        }
        if (!program && !command.isEmpty()) {
            throw CommandException.usage("--cmd needs a program: add --maven or --archive.");
        }
    }

    private static List<String> write(Path release, Map<String, String> files) {
        List<String> written = new ArrayList<>();
        try {
            Files.createDirectories(release);
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(release.resolve(file.getKey()), file.getValue());
                written.add(file.getKey());
            }
            return written;
        } catch (IOException e) {
            throw new CommandException("cannot write the package to " + release + ": " + e + ".");
        }
    }
}
