package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway package repo}. */
@Command(
        name = "repo",
        aliases = "repository",
        description = "Lists, adds and removes package repositories.",
        mixinStandardHelpOptions = true,
        subcommands = {RepositoryCommand.ListAll.class, RepositoryCommand.Add.class, RepositoryCommand.Remove.class})
final class RepositoryCommand {
    private RepositoryCommand() {}

    private static void print(ApiCommand command, List<Json> repositories, boolean json) {
        if (json) {
            command.context().terminal().json(Json.array(repositories));
            return;
        }
        Table table = new Table("REPOSITORY", "URL");
        repositories.forEach(
                one -> table.row(one.get("name").text(""), one.get("uri").text("")));
        table.print(command.context().terminal());
    }

    /** Lists the repositories. */
    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the repositories in the order in which they are searched.",
            footer = {"%nExamples:", "  slipway package repo list"})
    static final class ListAll extends ApiCommand {
        ListAll(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            print(this, client().packages().repositories(), json());
        }
    }

    /** Adds a repository. */
    @Command(
            name = "add",
            description =
                    "Adds a repository: a Universe, a folder or an archive with package sources or Compose templates,"
                            + " or a file of 'slipway package build'.",
            footer = {
                "%nExamples:",
                "  slipway package repo add Universe https://universe.example.com/repo",
                "  slipway package repo add coolify https://github.com/coollabsio/coolify/archive/refs/heads/main.zip",
                "  slipway package repo add ours /srv/packages --index 0",
                "  slipway package repo add ours file:///srv/repository.json"
            })
    static final class Add extends ApiCommand {
        @Parameters(paramLabel = "NAME", index = "0", description = "Name of the repository.")
        private String name = "";

        @Parameters(paramLabel = "URL", index = "1", description = "URL or path, as the masters reach it.")
        private String url = "";

        @Option(
                names = "--index",
                paramLabel = "N",
                description = "Position in the list, from 0. The first repository that has a package is used."
                        + " Default: the last.")
        private @Nullable Integer index;

        Add(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            if (index != null && index < 0) {
                throw CommandException.usage("--index is " + index + "; expected 0 for the first place, or more");
            }
            String uri = !url.contains(":") && new File(url).exists()
                    ? Path.of(url).toAbsolutePath().normalize().toUri().toString()
                    : url;
            print(this, client().packages().addRepository(name, uri, index == null ? -1 : index), json());
        }
    }

    /** Removes a repository. */
    @Command(
            name = "remove",
            aliases = "rm",
            description = {"Removes a repository from the list.", "Packages that were installed from it stay."},
            footer = {"%nExamples:", "  slipway package repo remove Universe"})
    static final class Remove extends ApiCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the repository.")
        private String name = "";

        Remove(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            print(this, client().packages().removeRepository(name), json());
        }
    }
}
