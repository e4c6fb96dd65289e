package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lets a container with an empty image run the programs of this machine, so that no registry is needed. Blocks. */
final class MachinePrograms {
    private static final List<String> SYSTEM =
            List.of("/usr", "/bin", "/lib", "/lib64", "/nix/store", "/home/linuxbrew");
    private static final String SETTINGS = "java.*|crypto-policies|alternatives|ld\\.so\\.cache";

    private MachinePrograms() {}

    /** Whether the engine that says this about itself runs in a virtual machine, which does not have them. */
    static boolean isVirtual(JsonNode info) {
        return info.path("OperatingSystem").asText().contains("Desktop")
                || !info.path("KernelVersion").asText().equals(System.getProperty("os.version"));
    }

    /** Mounts them, and these further folders, read-only. */
    static void addTo(ObjectNode host, Path... further) throws IOException {
        List<Path> paths = new ArrayList<>(List.of(further));
        SYSTEM.forEach(path -> paths.add(Path.of(path)));
        try (Stream<Path> etc = Files.list(Path.of("/etc"))) {
            etc.filter(file -> String.valueOf(file.getFileName()).matches(SETTINGS))
                    .forEach(paths::add);
        }
        for (Path path : paths.stream().filter(Files::exists).distinct().toList()) {
            ContainerRequest.bind(host, path.toRealPath(), path.toString(), true);
        }
    }
}
