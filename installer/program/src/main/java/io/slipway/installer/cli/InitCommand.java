package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.installer.inventory.ClusterYamlTemplate;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.Problem;
import io.slipway.installer.setup.FirstFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes a new {@code cluster.yaml}, and the first folder. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Writes a cluster.yaml with comments, and a folder with edge, a team, backups and receivers of alerts.",
            "Without --master it asks for all values on a terminal, and otherwise writes examples to replace. With"
                    + " options for hosts only and --backups-to none, it writes no folder, and the hosts"
                    + " get neither Docker nor names."
        },
        footer = {
            "%nExamples:",
            "  slipway install init",
            "  slipway install init --master 10.0.0.1 --agent 10.0.0.2 --ssh-user admin --backups-to none",
            "  slipway install init --master 10.0.0.1 --master 10.0.0.2 --master 10.0.0.3 --ssh-user admin \\",
            "      --domain example.com --team shop --alerts-to hook.txt --heartbeat-to ping.txt \\",
            "      --backups-to s3://backups/prod --s3-endpoint https://s3.example.com --s3-credentials-file s3.txt"
        })
final class InitCommand implements Callable<Integer> {
    private final InstallerContext context;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            defaultValue = "cluster.yaml",
            description = "File to write. An existing file is kept. Default: ${DEFAULT-VALUE}.")
    private Path file = Path.of("cluster.yaml");

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the cluster.")
    private @Nullable String name;

    @Option(names = "--master", paramLabel = "HOST", description = "Master host. Repeatable: 1, 3 or 5 masters.")
    private List<String> masters = List.of();

    @Option(
            names = "--agent",
            paramLabel = "HOST",
            description = "Agent host. Repeatable. With a folder and no agents, the masters are agents too.")
    private List<String> agents = List.of();

    @Option(names = "--public-agent", paramLabel = "HOST", description = "Public agent host. Repeatable.")
    private List<String> publicAgents = List.of();

    @Option(names = "--ssh-user", paramLabel = "USER", description = "User for SSH logins on the hosts.")
    private @Nullable String sshUser;

    @Option(names = "--ssh-key", paramLabel = "FILE", description = "Private SSH key.")
    private @Nullable String sshKey;

    @Mixin
    private FolderOptions folderOptions = new FolderOptions();

    InitCommand(InstallerContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Path target = context.folder().resolve(file);
        if (Files.exists(target)) {
            throw exists(target);
        }
        ClusterYamlTemplate.Answers hosts = answers();
        Optional<FirstFolder> first = folderOptions.answers(context, masters.isEmpty());
        Path folder = target.resolveSibling(FirstFolder.nameFor(target));
        String text = first.isEmpty()
                ? ClusterYamlTemplate.file(hosts)
                : ClusterYamlTemplate.withFolder(
                        ClusterYamlTemplate.file(hosts.withAgents()), FirstFolder.nameFor(target));
        InventoryReader.Reading reading = InventoryReader.read(text);
        List<String> problems = new ArrayList<>(
                reading.problems().stream().map(Problem::message).toList());
        first.flatMap(one -> reading.inventory().map(inventory -> one.problems(inventory, folder)))
                .ifPresent(problems::addAll);
        if (!problems.isEmpty()) {
            problems.forEach(context.terminal()::note);
            throw CommandException.usage("these answers are not a valid cluster; nothing was written");
        }
        try {
            Files.writeString(target, text, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw exists(target);
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write " + target + ": " + e + ". Check that the folder exists and is writable");
        }
        if (first.isEmpty()) {
            context.terminal().line("Wrote " + file + ". Check it, then run: slipway install validate");
            return 0;
        }
        List<String> advice = first.get().write(reading.inventory().orElseThrow(), folder);
        context.terminal().line("Wrote " + file + " and " + folder.resolve("folder.yaml") + ". Keep both in git.");
        advice.forEach(context.terminal()::line);
        context.terminal()
                .line("Next: slipway install --accept-new-host-keys"
                        + (file.equals(Path.of("cluster.yaml")) ? "" : " --file " + file));
        return 0;
    }

    private static CommandException exists(Path target) {
        return CommandException.usage(
                target + " already exists and was not changed; move it, or use --file to write another file.");
    }

    private ClusterYamlTemplate.Answers answers() {
        ClusterYamlTemplate.Answers examples = ClusterYamlTemplate.Answers.examples();
        boolean hasMasters = !masters.isEmpty();
        return new ClusterYamlTemplate.Answers(
                name != null
                        ? name
                        : hasMasters ? examples.clusterName() : ask("Name of the cluster", examples.clusterName()),
                hasMasters ? masters : hosts("Masters (1, 3 or 5, separated by spaces)", examples.masters()),
                hasMasters ? agents : hosts("Agents (empty if the masters run the tasks)", examples.agents()),
                hasMasters
                        ? publicAgents
                        : hosts("Public agents (empty if edge runs on all agents)", examples.publicAgents()),
                sshUser != null ? sshUser : hasMasters ? "root" : ask("SSH user", examples.sshUser()),
                sshKey != null
                        ? sshKey
                        : hasMasters ? "" : ask("Private key (empty for the SSH agent)", examples.sshKey()));
    }

    private String ask(String question, String otherwise) {
        return context.questions().ask(question, otherwise).orElse(otherwise);
    }

    private List<String> hosts(String question, List<String> otherwise) {
        Optional<String> answer = context.questions().ask(question, "");
        return answer.map(text -> Stream.of(text.split("[,\\s]+"))
                        .filter(one -> !one.isEmpty())
                        .toList())
                .orElse(otherwise);
    }
}
