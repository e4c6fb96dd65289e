package io.slipway.cli.master;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a master to the cluster. */
@Command(
        name = "add",
        description = {
            "Adds a master to the cluster.",
            "Start the new master first, with an empty home and --join. It waits until it is added, then"
                    + " copies the state of the cluster, and has a vote only after that."
        },
        footer = {
            "%nExamples:",
            "  slipway master add m4@10.0.0.4:7071",
            "  slipway master add m4@10.0.0.4:7071 --replace m2   m4 replaces m2",
            "  slipway master add m2@10.0.0.2:7071 --replace m2   m2 lost its disk and starts again"
        })
final class MasterAdd extends ApiCommand {
    private static final Pattern MEMBER = Pattern.compile("([A-Za-z0-9-]{1,64})@([^@\\s]+):(\\d{1,5})");

    @Parameters(
            paramLabel = "ID@HOST:PORT",
            description = "Id of the master and the address where it listens for other masters, as in its"
                    + " configuration.")
    private String member = "";

    @Option(names = "--replace", paramLabel = "ID", description = "Id of the master to replace. It leaves the cluster.")
    private @Nullable String replaced;

    MasterAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Matcher matcher = MEMBER.matcher(member);
        if (!matcher.matches()) {
            throw CommandException.usage(
                    "'" + member + "' is not a master; expected ID@HOST:PORT, such as m4@10.0.0.4:7071");
        }
        String id = matcher.group(1);
        boolean done = client().masters()
                .add(id, matcher.group(2), Integer.parseInt(matcher.group(3)), Optional.ofNullable(replaced));
        if (!done) {
            MemberChange.until(
                    context(),
                    client(),
                    "master '" + id + "' to catch up",
                    all -> all.stream().anyMatch(one -> one.id().equals(id))
                            && all.stream()
                                    .noneMatch(one ->
                                            !id.equals(replaced) && one.id().equals(replaced)));
        }
        if (json()) {
            terminal().json(Json.object().with("master", id).with("state", "added"));
        } else {
            terminal()
                    .line("Master " + id + " was added"
                            + (replaced == null || replaced.equals(id)
                                    ? "."
                                    : " and replaces " + replaced + ", which you can stop now."));
        }
    }
}
