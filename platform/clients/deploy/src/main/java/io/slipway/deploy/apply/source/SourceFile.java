package io.slipway.deploy.apply.source;

import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import java.nio.file.Path;

/**
 * A file of the folder, with the values of its variables.
 *
 * @param name relative to the folder
 * @param release its field of that name; may be missing
 */
public record SourceFile(Path path, String name, Definition definition, Json release) {}
