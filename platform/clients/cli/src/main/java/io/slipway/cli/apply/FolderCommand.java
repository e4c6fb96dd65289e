package io.slipway.cli.apply;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.translation.Member;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The noun {@code folder}. */
@Command(
        name = "folder",
        description = "Shows which folder of files each object comes from, and what was changed by hand.",
        mixinStandardHelpOptions = true,
        subcommands = {FolderCommand.Listing.class, FolderCommand.Show.class, FolderCommand.Forget.class})
public final class FolderCommand {
    private static final Map<String, String> STATES =
            Map.of("changed", "changed by hand", "removed", "removed by hand", "applying", "apply not finished");

    static String commit(Optional<String> commit) {
        return commit.map(BuildInfo::shortened).orElse("");
    }

    /** When a preview ends; empty for other folders. */
    static String end(Folders.Folder folder, Instant now) {
        return folder.expires()
                .map(time -> folder.isRemoving() || time.isBefore(now)
                        ? "being removed"
                        : "in " + Format.duration(Duration.between(now, time)))
                .orElse("");
    }

    /** Lists folders. */
    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the folders that were applied.",
            footer = {"%nExamples:", "  slipway folder list"})
    static final class Listing extends ApiCommand {
        Listing(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            List<Folders.Folder> all = client().folders().list("/", true);
            if (json()) {
                terminal()
                        .json(Json.array(all.stream().map(Folders.Folder::json).toList()));
            } else if (all.isEmpty()) {
                terminal().line("No folder was applied; 'slipway export FOLDER' writes a first one.");
            } else {
                Table table = new Table("PATH", "NAME", "OBJECTS", "CHANGED BY HAND", "COMMIT", "APPLIED", "ENDS");
                all.forEach(one -> table.row(
                        one.path(),
                        one.name(),
                        Format.number(one.objects().size()),
                        Format.number(one.objects().stream()
                                .filter(item -> item.state().matches("changed|removed"))
                                .count()),
                        commit(one.commit()),
                        Format.duration(Duration.between(one.applied().time(), now())) + " ago"
                                + (one.isUnfinished() ? ", not finished" : ""),
                        end(one, now())));
                table.print(terminal());
            }
        }
    }

    /** Shows the objects at a path. */
    @Command(
            name = "show",
            description = {
                "Shows the objects at or below a path, with their folders, files and commits.",
                "For a kind that is 'unchecked', only 'slipway apply --dry-run' finds changes by hand."
            },
            footer = {"%nExamples:", "  slipway folder show /shop", "  slipway folder show /shop/web --json"})
    static final class Show extends ApiCommand {
        @Parameters(paramLabel = "PATH", description = "Path of a folder, a group or an object.")
        private String path = "/";

        Show(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            List<Folders.Folder> all = client().folders().list(Member.resolved("/", path), true);
            if (json()) {
                terminal()
                        .json(Json.array(all.stream().map(Folders.Folder::json).toList()));
            } else if (all.isEmpty()) {
                terminal().line("No folder has objects at " + path + ".");
            } else {
                Table table = new Table("KIND", "ID", "FOLDER", "FILE", "COMMIT", "STATE");
                all.forEach(one -> one.objects()
                        .forEach(item -> table.row(
                                item.kind(),
                                item.id(),
                                one.name(),
                                item.file(),
                                commit(item.commit()),
                                STATES.getOrDefault(item.state(), item.state()))));
                table.print(terminal());
            }
        }
    }

    /** Drops the records of a folder. */
    @Command(
            name = "forget",
            description = "Drops the records of a folder. Its objects stay, and are never pruned.",
            footer = {"%nExamples:", "  slipway folder forget /shop/staging store"})
    static final class Forget extends ApiCommand {
        @Parameters(index = "0", paramLabel = "PATH", description = "Path of the folder.")
        private String given = "";

        @Parameters(index = "1", paramLabel = "NAME", description = "Its name.")
        private String name = "";

        Forget(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            String path = Member.resolved("/", given);
            client().folders().forget(path, name);
            if (json()) {
                terminal()
                        .json(Json.object()
                                .with("path", path)
                                .with("name", name)
                                .with("forgotten", true));
            } else {
                terminal().line("Dropped the records of the folder " + name + " of " + path + ". Its objects stay.");
            }
        }
    }
}
