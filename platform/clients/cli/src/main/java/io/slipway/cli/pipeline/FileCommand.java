package io.slipway.cli.pipeline;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that uploads a file, so that the pipeline can read it. */
abstract class FileCommand extends ApiCommand {
    @Parameters(paramLabel = "FILE", description = "The file; it may be compressed with gzip, xz or zstd.")
    private Path file = Path.of("");

    @Mixin
    private final MappingOptions options = new MappingOptions();

    @Option(
            names = "--service",
            paramLabel = "NAME",
            defaultValue = "timeseries",
            description = "The pipeline. Default: ${DEFAULT-VALUE}.")
    private String service = "";

    FileCommand(Context context) {
        super(context);
    }

    /** Runs the command. The file is deleted from the pipeline afterwards. */
    abstract void run(QueryService query, FileSession session, MappingOptions mapping);

    @Override
    protected final void run() {
        FileSession.requireReadable(file);
        QueryService query = QueryService.find(context(), client(), url(), service);
        try (FileSession session = FileSession.upload(context(), query, file)) {
            run(query, session, options);
        }
    }
}
