package io.slipway.cli.packages;

import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Package options from a file and from single options, which take precedence. */
final class OptionsMixin {
    @Option(
            names = "--options",
            paramLabel = "FILE",
            description = "Options as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Option, such as node.count=3. Repeatable.")
    private List<String> settings = List.of();

    boolean none() {
        return file == null && settings.isEmpty();
    }

    Json read(Context context) {
        return OptionValues.with(
                file == null
                        ? Json.object()
                        : Definition.readOptions(context, file).json(),
                settings);
    }
}
