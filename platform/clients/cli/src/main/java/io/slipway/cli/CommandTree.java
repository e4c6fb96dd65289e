package io.slipway.cli;

import io.slipway.cli.alert.AlertCommand;
import io.slipway.cli.app.AppCommand;
import io.slipway.cli.apply.ApplyCommand;
import io.slipway.cli.apply.ExportCommand;
import io.slipway.cli.apply.FolderCommand;
import io.slipway.cli.apply.PreviewCommand;
import io.slipway.cli.auth.AuditCommand;
import io.slipway.cli.auth.AuthCommand;
import io.slipway.cli.backup.BackupCommand;
import io.slipway.cli.bundle.BundleCommand;
import io.slipway.cli.ci.CiCommand;
import io.slipway.cli.clusters.ClusterCommand;
import io.slipway.cli.command.CommandErrors;
import io.slipway.cli.command.CommandLines;
import io.slipway.cli.compose.ImportCommand;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.ErrorMessages;
import io.slipway.cli.demo.DemoCommand;
import io.slipway.cli.deploy.DeployCommand;
import io.slipway.cli.deployment.DeploymentCommand;
import io.slipway.cli.diagnose.DiagnoseCommand;
import io.slipway.cli.edge.EdgeCommand;
import io.slipway.cli.forward.PortForward;
import io.slipway.cli.group.GroupCommand;
import io.slipway.cli.history.HistoryCommand;
import io.slipway.cli.image.ImageCommand;
import io.slipway.cli.job.JobCommand;
import io.slipway.cli.master.MasterCommands;
import io.slipway.cli.network.NetworkCommand;
import io.slipway.cli.node.NodeCommand;
import io.slipway.cli.packages.PackageCommand;
import io.slipway.cli.pipeline.PipelineCommand;
import io.slipway.cli.pod.PodCommand;
import io.slipway.cli.policy.PolicyCommand;
import io.slipway.cli.quota.QuotaCommand;
import io.slipway.cli.release.ReleaseCommand;
import io.slipway.cli.secret.SecretCommand;
import io.slipway.cli.service.ServiceCommand;
import io.slipway.cli.spark.SparkCommand;
import io.slipway.cli.status.CapacityCommand;
import io.slipway.cli.status.EventsCommand;
import io.slipway.cli.status.HealthCommand;
import io.slipway.cli.status.OpenCommand;
import io.slipway.cli.status.StatusCommand;
import io.slipway.cli.status.TopCommand;
import io.slipway.cli.status.VersionCommand;
import io.slipway.cli.team.TeamCommand;
import io.slipway.cli.validate.ValidateCommand;
import io.slipway.cli.vip.VipCommand;
import io.slipway.cli.volume.VolumeCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The tree of all commands, for picocli. */
public final class CommandTree {
    private static final String PROGRAM = "slipway";

    /**
     * The commands of this module. Only the called one is created: creating all takes longer than most commands, and a
     * daemon would keep them in memory.
     */
    private static final Map<String, Class<?>> NOUNS = nouns();

    /** Runs a master, or with a subcommand manages the masters of a cluster. */
    private static final String MASTER = "master";

    private static final String COMPLETION = "completion";

    private static final String APP = "app";
    private static final String VOLUME = "volume";

    private CommandTree() {}

    @Command(
            name = "slipway",
            mixinStandardHelpOptions = true,
            description = "Runs a cluster, and the apps and packages on it.",
            footer = {
                "%nExamples:",
                "  slipway up                      start a cluster on this machine",
                "  slipway deploy -f app.yaml      run an app, or release its next version",
                "  slipway app status /shop/api    show why it waits or crashes",
                "  slipway app log /shop/api -f    follow its output; --grep searches it",
                "  slipway package install kafka   install a package",
                "  slipway help topics             list the pages of the manual",
                "%nCommands connect to $SLIPWAY_URL, else to the cluster selected with 'slipway cluster use', else to",
                "http://127.0.0.1:7070."
            })
    private static final class Slipway {}

    private static Map<String, Class<?>> nouns() {
        Map<String, Class<?>> nouns = new LinkedHashMap<>();
        nouns.put("demo", DemoCommand.class);
        nouns.put("status", StatusCommand.class);
        nouns.put("open", OpenCommand.class);
        nouns.put("top", TopCommand.class);
        nouns.put("capacity", CapacityCommand.class);
        nouns.put("history", HistoryCommand.class);
        nouns.put("health", HealthCommand.class);
        nouns.put("alert", AlertCommand.class);
        nouns.put("events", EventsCommand.class);
        nouns.put("diagnose", DiagnoseCommand.class);
        nouns.put(APP, AppCommand.class);
        nouns.put("pod", PodCommand.class);
        nouns.put("group", GroupCommand.class);
        nouns.put("deploy", DeployCommand.class);
        nouns.put("apply", ApplyCommand.class);
        nouns.put("export", ExportCommand.class);
        nouns.put("folder", FolderCommand.class);
        nouns.put("preview", PreviewCommand.class);
        nouns.put("validate", ValidateCommand.class);
        nouns.put("import", ImportCommand.class);
        nouns.put("deployment", DeploymentCommand.class);
        nouns.put("release", ReleaseCommand.class);
        nouns.put("job", JobCommand.class);
        nouns.put(VOLUME, VolumeCommand.class);
        nouns.put("port-forward", PortForward.class);
        nouns.put("package", PackageCommand.class);
        nouns.put("service", ServiceCommand.class);
        nouns.put("bundle", BundleCommand.class);
        nouns.put("pipeline", PipelineCommand.class);
        nouns.put("ci", CiCommand.class);
        nouns.put("spark", SparkCommand.class);
        nouns.put("node", NodeCommand.class);
        nouns.put("image", ImageCommand.class);
        nouns.put("network", NetworkCommand.class);
        nouns.put("vip", VipCommand.class);
        nouns.put("edge", EdgeCommand.class);
        nouns.put("team", TeamCommand.class);
        nouns.put("quota", QuotaCommand.class);
        nouns.put("policy", PolicyCommand.class);
        nouns.put("secret", SecretCommand.class);
        nouns.put("auth", AuthCommand.class);
        nouns.put("audit", AuditCommand.class);
        nouns.put("cluster", ClusterCommand.class);
        nouns.put("backup", BackupCommand.class);
        nouns.put("version", VersionCommand.class);
        return nouns;
    }

    /** Commands of docker and kubectl that users try first. */
    private static final Map<String, List<String>> ALIASES = Map.of(
            "ls", List.of(APP, "list"),
            "ps", List.of(APP, "tasks"),
            "logs", List.of(APP, "log"));

    /** Expands aliases; {@code slipway help app log} becomes {@code slipway app log --help}. */
    private static String[] expanded(String[] args) {
        List<String> all = new ArrayList<>(List.of(args));
        if (args.length > 0 && args[0].equals("help")) {
            all.remove(0);
            all.add("--help");
        } else if (args.length > 0 && ALIASES.containsKey(args[0])) {
            all.remove(0);
            all.addAll(0, ALIASES.get(args[0]));
        } else if (continuesBackup(all, "restore")) {
            all.remove(0);
        } else if (listsServices(all)) {
            all.subList(0, 2).clear();
            all.addAll(0, List.of(APP, "list", "--label", "SLIPWAY_SERVICE_PLANS"));
        }
        return all.toArray(String[]::new);
    }

    /**
     * {@code backup restore FILE} means {@code restore FILE}, and {@code backup volume} has verbs. Without a further
     * word, "restore" or "volume" is the file to write.
     */
    private static boolean continuesBackup(List<String> words, String word) {
        return words.size() > 2
                && words.subList(0, 2).equals(List.of("backup", word))
                && (!words.get(2).startsWith("-") || words.get(2).equals("--help"));
    }

    /** With a further verb, {@code list} is the name of a service. */
    private static boolean listsServices(List<String> words) {
        return words.size() >= 2
                && words.get(0).equals("service")
                && List.of("list", "ls").contains(words.get(1))
                && (words.size() == 2 || words.get(2).startsWith("-"));
    }

    static int run(Context context, String[] given, Supplier<List<Object>> more) {
        String[] args = expanded(given);
        String noun = args.length == 0 ? "" : args[0];
        String verb = args.length < 2 ? "" : args[1];
        CommandLine line;
        if (noun.equals(MASTER) && MasterCommands.BY_NAME.containsKey(verb)) {
            line = root(context, List.of(), Map.of(MASTER, MasterCommands.class), "");
        } else if (NOUNS.containsKey(noun)) {
            line = root(context, List.of(), Map.of(noun, NOUNS.get(noun)), verb);
        } else {
            line = root(context, more.get(), Map.of(), "");
            if (noun.equals(COMPLETION) || !line.getSubcommands().containsKey(noun)) {
                if (asksForPage(given, noun)) {
                    return HelpTopics.ofProcess(context).show(noun);
                }
                line = commandLine(context, more.get());
            }
        }
        if (noun.equals("backup") && List.of(args).contains(VOLUME) && !continuesBackup(List.of(args), VOLUME)) {
            Objects.requireNonNull(line.getSubcommands().get(noun))
                    .getCommandSpec()
                    .removeSubcommand(VOLUME);
        }
        int code = line.execute(literal(args));
        if (asksForPage(given, noun)) {
            HelpTopics.ofProcess(context).mention(given[1]);
        }
        return code;
    }

    private static boolean asksForPage(String[] given, String word) {
        return given.length == 2
                && given[0].equals("help")
                && !word.startsWith("-")
                && !List.of(COMPLETION, "help").contains(word);
    }

    /** The parser replaces {@code @name} by the content of that file. Words after {@code --} are for other programs. */
    private static String[] literal(String[] args) {
        int end = List.of(args).indexOf("--");
        return IntStream.range(0, args.length)
                .mapToObj(i -> end >= 0 && i > end && args[i].startsWith("@") && args[i].length() > 1
                        ? "@" + args[i]
                        : args[i])
                .toArray(String[]::new);
    }

    /** The whole command tree, with the commands in {@code more} first. */
    public static CommandLine commandLine(Context context, List<Object> more) {
        return root(context, more, NOUNS, "");
    }

    /**
     * Creates a noun with its verbs. If it has no options and does nothing by itself, it only gets the called verb,
     * because picocli needs longer to inspect all verbs than most of them need to run.
     */
    static CommandLine noun(String name, Class<?> type, String called, CommandLine.IFactory factory) {
        if (type.getDeclaredFields().length == 0 && type.getSuperclass() == Object.class) {
            Optional<Class<?>> verb = Stream.concat(
                            Stream.of(type.getAnnotation(Command.class).subcommands()), WorkloadVerbs.of(name))
                    .filter(one -> one.getAnnotation(Command.class).name().equals(called))
                    .findFirst();
            if (verb.isPresent()) {
                return new CommandLine(CommandSpec.create().name(name), factory)
                        .addSubcommand(new CommandLine(verb.get(), factory));
            }
        }
        CommandLine noun = new CommandLine(type, factory);
        WorkloadVerbs.of(name).forEach(verb -> noun.addSubcommand(new CommandLine(verb, factory)));
        return noun;
    }

    private static CommandLine root(Context context, List<Object> more, Map<String, Class<?>> nouns, String called) {
        CommandLine.IFactory factory = CommandLines.factory(context);
        CommandLine line = new CommandLine(new Slipway(), factory);
        more.forEach(line::addSubcommand);
        CommandLine runs = line.getSubcommands().get(MASTER);
        if (runs != null) {
            MasterCommands.NAMES.forEach(
                    verb -> runs.addSubcommand(verb, new CommandLine(MasterCommands.BY_NAME.get(verb), factory)));
        }
        nouns.forEach((name, type) -> line.addSubcommand(name, noun(name, type, called, factory)));
        if (nouns.size() != 1) {
            line.addSubcommand(COMPLETION, new CommandLine(CompletionCommand.class, factory));
        }
        line.getSubcommands().values().forEach(Verbs::complete);
        Headings.addTo(line);
        CommandLines.configure(
                line,
                context.terminal(),
                PROGRAM,
                (failure, command, parsed) -> failed(context, failure, command, parsed));
        return line;
    }

    private static int failed(Context context, Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        String message = ErrorMessages.of(
                failure, () -> command.getCommand() instanceof ApiCommand api ? api.url() : context.defaultUrl());
        return CommandErrors.report(
                context.terminal(),
                context.environment(),
                PROGRAM,
                failure,
                message,
                CommandErrors.wantsJson(parsed.originalArgs()));
    }
}
