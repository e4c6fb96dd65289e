package io.slipway.cli.pipeline;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "pipeline",
        description = "Loads your own files into the time-series pipeline, and exports its data.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PipelinePreview.class,
            PipelineLoad.class,
            PipelineUnload.class,
            PipelineExport.class,
            PipelineDelete.class,
            PipelineLayout.class,
            PipelineLetters.class
        })
public final class PipelineCommand {}
