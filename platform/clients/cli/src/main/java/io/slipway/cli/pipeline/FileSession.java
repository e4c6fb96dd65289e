package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Progress;
import io.slipway.client.Timeseries;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.watch.Poller;
import io.slipway.runtime.text.Format;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A file that is uploaded to the pipeline for checks and loading. Deleted there when closed. */
final class FileSession implements AutoCloseable {
    private static final String FILES = "/api/v1/files";
    private static final int PART_BYTES = 8 * 1024 * 1024;
    private static final Duration LIMIT = Duration.ofDays(2);
    private static final byte[] EMPTY = {};

    private final Context context;
    private final QueryService service;
    private final String path;

    private FileSession(Context context, QueryService service, String path) {
        this.context = context;
        this.service = service;
        this.path = path;
    }

    /** Fails if {@code file} cannot be uploaded. */
    static void requireReadable(Path file) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            String cause = !Files.exists(file)
                    ? "it does not exist"
                    : Files.isDirectory(file) ? "it is a folder" : "there is no permission to read it";
            throw CommandException.usage(
                    "cannot read the file '" + file + "': " + cause + "; expected a CSV or JSON-lines file.");
        }
    }

    /** Uploads {@code file} in parts. */
    static FileSession upload(Context context, QueryService service, Path file) {
        try (InputStream in = Files.newInputStream(file);
                Progress progress = context.terminal().progress()) {
            long size = Math.max(1, Files.size(file));
            byte[] part = in.readNBytes(PART_BYTES);
            Timeseries.Upload created = service.send(
                    "POST", FILES, Map.of("name", file.getFileName().toString()), part, Timeseries.Upload.class);
            var session = new FileSession(context, service, FILES + "/" + created.id());
            long sent = part.length;
            for (part = in.readNBytes(PART_BYTES); part.length > 0; part = in.readNBytes(PART_BYTES)) {
                progress.show("uploading: " + 100 * sent / size + " %");
                service.send("POST", session.path, Map.of("offset", String.valueOf(sent)), part);
                sent += part.length;
            }
            return session;
        } catch (IOException e) {
            throw new CommandException("cannot read the file '" + file + "': " + e.getMessage());
        }
    }

    /**
     * Checks the file, and asks the user what only a person can know.
     *
     * @param options completed with the answers
     * @return what the pipeline understood
     * @throws CommandException if the file cannot be used
     */
    Timeseries.Upload check(Map<String, String> options, Dialog dialog) {
        while (true) {
            Timeseries.Upload file = run("check", options);
            boolean asking = file.state().equals("asking");
            // A pipeline of 0.4.0 lists apart the questions for which it would guess.
            List<Timeseries.Question> open = asking ? file.questions() : file.assumptions();
            if (open.isEmpty()) {
                return file;
            }
            Timeseries.Question question = open.get(0);
            options.put(question.option(), dialog.answer(question));
        }
    }

    /** Stores the points of the file. */
    Timeseries.Upload load(Map<String, String> options) {
        return run("load", options);
    }

    /** Deletes the points of the file. */
    Timeseries.Upload unload(Map<String, String> options) {
        return run("unload", options);
    }

    private Timeseries.Upload run(String work, Map<String, String> options) {
        Timeseries.Upload[] last = {
            service.send("POST", path + "/" + work, new LinkedHashMap<>(options), EMPTY, Timeseries.Upload.class)
        };
        new Poller(context)
                .until(
                        "the pipeline to " + work + " the file",
                        LIMIT,
                        () -> {
                            last[0] = service.send("GET", path, Map.of(), EMPTY, Timeseries.Upload.class);
                            String state = last[0].state();
                            boolean busy =
                                    state.equals("checking") || state.equals("loading") || state.equals("unloading");
                            return busy ? Poller.Status.pending(progress(state, last[0])) : Poller.Status.done("");
                        },
                        () -> "Its last state was " + last[0].state());
        if (last[0].state().equals("failed")) {
            throw new CommandException(String.join("\n", last[0].errors()));
        }
        return last[0];
    }

    private static String progress(String state, Timeseries.Upload file) {
        long bytes = Math.max(1, file.bytes());
        return state + ": " + 100 * file.bytesRead() / bytes + " %, "
                + Format.count(file.result().points(), "point");
    }

    @Override
    public void close() {
        try {
            service.send("DELETE", path, Map.of(), EMPTY);
        } catch (CommandException | DeployException e) {
            // The pipeline deletes it after an hour, and the result of the command is known.
        }
    }
}
