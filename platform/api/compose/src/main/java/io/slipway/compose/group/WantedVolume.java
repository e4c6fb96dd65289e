package io.slipway.compose.group;

import io.slipway.yaml.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A mount of a volume that the cluster does not have under its name, with the places where its data may be.
 *
 * @param name its full name in the cluster
 * @param path where the app or job has it
 * @param engines what {@code docker compose} and Slipway 0.2 have called it in the engine, the later user first
 * @param folder of this machine, which the file says to fill it from
 */
public record WantedVolume(
        String name, String app, String path, List<String> engines, Optional<Path> folder, Place place) {}
