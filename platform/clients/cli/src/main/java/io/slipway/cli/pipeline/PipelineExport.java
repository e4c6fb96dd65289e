package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.Format;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway pipeline export}. */
@Command(
        name = "export",
        description = "Writes points of the time-series pipeline as CSV. 'slipway pipeline load' reads the file back.",
        footer = {
            "%nExamples:",
            "  slipway pipeline export power > power.csv",
            "  slipway pipeline export power --start 2026-01-01T00:00:00Z --tag site=north --output power.csv",
            "  slipway pipeline export --output all.csv"
        })
public final class PipelineExport extends ApiCommand {
    @Parameters(paramLabel = "METRIC", arity = "0..1", description = "The metric. Default: all.")
    private @Nullable String metric;

    @Option(names = "--start", paramLabel = "TIME", description = "The first time, such as 2026-01-31T00:00:00Z.")
    private @Nullable String start;

    @Option(names = "--end", paramLabel = "TIME", description = "The last time.")
    private @Nullable String end;

    @Option(names = "--tag", paramLabel = "NAME=VALUE", description = "Only points with this tag. Can be repeated.")
    private Map<String, String> tags = Map.of();

    @Option(names = "--output", paramLabel = "FILE", description = "The file to write. Default: standard output.")
    private @Nullable Path output;

    @Option(
            names = "--service",
            paramLabel = "NAME",
            defaultValue = "timeseries",
            description = "The pipeline. Default: ${DEFAULT-VALUE}.")
    private String service = "";

    /** @param context the environment of the command */
    public PipelineExport(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (json() && output == null) {
            throw CommandException.usage("--json needs --output FILE: it prints where the points were written.");
        }
        QueryService query = QueryService.find(context(), client(), url(), service);
        if (output == null) {
            printPoints(query);
            return;
        }
        long bytes;
        try {
            bytes = WholeFile.write(output, out -> download(query, out));
        } catch (IOException e) {
            throw new CommandException("cannot write " + output + ": " + e.getMessage() + ".");
        }
        if (json()) {
            terminal().json(Json.object().with("file", output.toString()).with("bytes", bytes));
        } else {
            terminal().line("Wrote " + output + ", " + Format.number(bytes) + " bytes.");
        }
    }

    private void download(QueryService query, OutputStream out) {
        Download.to(out, context().terminal(), query, "/api/v1/export", parameters());
    }

    /** Prints the points when all of them have arrived. */
    private void printPoints(QueryService query) {
        try {
            Path file = Files.createTempFile("slipway-export-", ".csv");
            try {
                try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
                    download(query, out);
                }
                print(file);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new CommandException("cannot use a temporary file for the export: " + e + ".");
        }
    }

    private Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        if (metric != null) {
            parameters.put("metric", metric);
        }
        if (start != null) {
            parameters.put("start", start);
        }
        if (end != null) {
            parameters.put("end", end);
        }
        tags.forEach((name, value) -> parameters.put("tag." + name, value));
        return parameters;
    }

    /** A terminal gets lines without control characters, everything else the exact text. */
    private void print(Path file) throws IOException {
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            if (terminal().screen()) {
                reader.lines().forEach(terminal()::line);
                return;
            }
            PrintWriter out = terminal().out();
            reader.transferTo(out);
            out.flush();
        }
    }
}
