package io.slipway.cli.apply;

import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.FolderList;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The noun {@code preview}. */
@Command(
        name = "preview",
        description = "Lists and removes the previews that 'slipway apply --preview' has made.",
        mixinStandardHelpOptions = true,
        subcommands = {PreviewCommand.Listing.class, PreviewCommand.Removal.class})
public final class PreviewCommand {

    /** Lists previews. */
    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the previews, and when they end.",
            footer = {"%nExamples:", "  slipway preview list", "  slipway preview list /shop --json"})
    static final class Listing extends ApiCommand {
        @Parameters(paramLabel = "PATH", arity = "0..1", description = "Only those at or below this path.")
        private String path = "/";

        Listing(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            List<Folders.Folder> all = new FolderList(client()).previews(Member.resolved("/", path));
            if (json()) {
                terminal()
                        .json(Json.array(all.stream().map(Folders.Folder::json).toList()));
            } else if (all.isEmpty()) {
                terminal().line("There are no previews; 'slipway apply --preview' makes one.");
            } else {
                Table table = new Table("PATH", "FOLDER", "COMMIT", "ENDS");
                for (Folders.Folder one : all) {
                    table.row(
                            one.path(), one.name(), FolderCommand.commit(one.commit()), FolderCommand.end(one, now()));
                    one.left().forEach(text -> table.detail("waits for " + text));
                }
                table.print(terminal());
            }
        }
    }

    /** Removes a preview. */
    @Command(
            name = "remove",
            aliases = "rm",
            description = {
                "Deletes a preview with all at its path: apps, packages, jobs, volumes and secrets.",
                "It succeeds if there is none, so a build can repeat it. It never deletes anything else."
            },
            footer = {"%nExamples:", "  slipway preview remove /shop/pr-7 --yes"})
    static final class Removal extends ApiCommand {
        @Parameters(paramLabel = "PATH", description = "Path of the preview.")
        private String given = "";

        @Option(
                names = "--timeout",
                paramLabel = "TIME",
                defaultValue = "10m",
                converter = DurationConverter.class,
                description = "Maximum time to wait. The removal itself continues. Default: ${DEFAULT-VALUE}.")
        private Duration timeout = Duration.ofMinutes(10);

        @Mixin
        private Consent consent = new Consent();

        Removal(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            String path = Member.resolved("/", given);
            Optional<Folders.Folder> preview = new FolderList(client()).preview(path);
            if (preview.isPresent()) {
                guard().deleting(guard().volumes(path));
                consent.require(context(), () -> "Delete all at " + path + " with its data?", "nothing was deleted");
                client().folders().removePreview(preview.get());
                new FolderList(client()).awaitEnd(context(), path, timeout);
            }
            if (json()) {
                terminal().json(Json.object().with("path", path).with("removed", preview.isPresent()));
            } else {
                terminal()
                        .line(
                                preview.isPresent()
                                        ? "Removed the preview " + path + "."
                                        : "There is no preview " + path + ".");
            }
        }
    }
}
