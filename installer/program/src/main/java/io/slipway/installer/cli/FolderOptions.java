package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.S3Options;
import io.slipway.installer.setup.FirstFolder;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and questions of {@code init} for the first folder. */
final class FolderOptions {
    private static final String NONE = "none";

    @Option(names = "--domain", paramLabel = "NAME", description = "Domain whose hosts belong to the first team.")
    private String domain = "";

    @Option(
            names = "--team",
            paramLabel = "NAME",
            description = "The first team. Its apps have ids such as /NAME/web. Default: " + FirstFolder.TEAM + ".")
    private String team = "";

    @Option(
            names = "--backups-to",
            paramLabel = "LOCATION",
            description = "Place for backups: s3://bucket/folder, a shared folder below /var/backups on the hosts,"
                    + " or none. Required.")
    private String backups = "";

    @Mixin
    private S3Options s3 = new S3Options();

    @Option(
            names = "--alerts-to",
            paramLabel = "URL",
            description =
                    "Receiver of alerts: its URL, or a file with it, which other users of this machine do not see.")
    private String alerts = "";

    @Option(
            names = "--alerts-type",
            paramLabel = "TYPE",
            description = "webhook, slack or alertmanager. Default: slack for a URL of Slack, else webhook.")
    private String alertsType = "";

    @Option(
            names = "--heartbeat-to",
            paramLabel = "URL",
            description = "Service outside the cluster that raises an alarm when requests stop: its URL, or a file.")
    private String heartbeat = "";

    /** Empty if no option is given and nobody is asked. */
    Optional<FirstFolder> answers(InstallerContext context, boolean asks) {
        Map<String, String> bucket = new TreeMap<>();
        s3.change().json().fields().forEach((name, value) -> bucket.put(name, value.text("")));
        if (asks) {
            domain = ask(context, domain, "Domain of your apps, such as example.com (empty for none)", "");
            team = ask(context, team, "First team", FirstFolder.TEAM);
            if (backups.isEmpty()) {
                // Without a terminal there is no answer, and the file gets examples.
                backups = context.questions()
                        .ask("Place for backups, such as s3://bucket/folder, or none", "")
                        .orElse(NONE)
                        .strip();
            }
            requireBackups();
            if (backups.startsWith("s3://") && bucket.isEmpty()) {
                bucket.put("s3Endpoint", ask(context, "", "URL of the S3 service", ""));
                bucket.put("s3Credentials", secret(context, "", "ACCESS-KEY:SECRET-KEY (empty for the hosts' role)"));
            }
            alerts = secret(context, alerts, "URL for alerts, such as a webhook of Slack (empty for none)");
            heartbeat = secret(context, heartbeat, "URL that expects a heartbeat (empty for none)");
        }
        requireBackups();
        String place = backups.equals(NONE) ? "" : backups;
        if (bucket.isEmpty() && (domain + team + place + alerts + alertsType + heartbeat).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new FirstFolder(
                domain, team, place, bucket, url(context, alerts), alertsType, url(context, heartbeat)));
    }

    private void requireBackups() {
        if (backups.isEmpty()) {
            throw CommandException.usage("a cluster needs a place for backups, such as --backups-to s3://bucket/folder;"
                    + " to do without any, give the word none. Nothing was written");
        }
    }

    private static String ask(InstallerContext context, String given, String question, String otherwise) {
        return given.isEmpty()
                ? context.questions().ask(question, otherwise).orElse("").strip()
                : given;
    }

    private static String secret(InstallerContext context, String given, String question) {
        return given.isEmpty() ? context.prompts().secret(question).orElse("").strip() : given;
    }

    private static String url(InstallerContext context, String given) {
        if (given.isEmpty()
                || given.contains("://")
                || !Files.exists(context.folder().resolve(given))) {
            return given;
        }
        String url = ClusterFile.text(context.folder().resolve(given)).strip();
        if (url.isEmpty()) {
            throw CommandException.usage("the file " + given + " is empty; expected a URL in it");
        }
        return url;
    }
}
