package io.slipway.topology.network.agent;

import io.slipway.mesosapi.ContainerId;
import io.slipway.vips.nft.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the cgroups of version 2 by which the filter knows tasks on the host's network. For one thread; blocks. */
final class TaskCgroups {
    private static final Logger LOG = LoggerFactory.getLogger(TaskCgroups.class);
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final List<String> OF_ENGINE = List.of("slipway.slice", "slipway_lent.slice");
    private static final String TRIAL = """
            table inet slipnet_trial {
              set s { type cgroupsv2; }
              chain c { type filter hook output priority 0; socket cgroupv2 level 1 @s; }
            }
            """;

    private final Programs programs;
    private final String prefix = Files.exists(ROOT.resolve("cgroup.controllers")) ? "" : "unified/";
    private @Nullable Boolean usable;

    TaskCgroups(Programs programs) {
        this.programs = programs;
    }

    /** Returns the parents of containers with their inodes, and creates them; none if the filter cannot use them. */
    Map<String, Long> ofEngine() {
        Map<String, Long> parents = new TreeMap<>();
        try {
            if (usable == null) {
                usable = false;
                usable = Files.exists(ROOT.resolve(prefix + "cgroup.controllers"))
                        && programs.run(TRIAL, "nft", "-c", "-f", "-").isEmpty();
            }
            for (String name : usable ? OF_ENGINE : List.<String>of()) {
                parents.put(prefix + name, (Long)
                        Files.getAttribute(Files.createDirectories(ROOT.resolve(prefix + name)), "unix:ino"));
            }
            return parents;
        } catch (IOException e) {
            LOG.debug("the packet filter cannot match cgroups", e);
            return Map.of();
        }
    }

    /** Returns the path for nft of a cgroup that only this task has; empty without one. */
    String of(ContainerId id, boolean image, long pid) {
        String own = image ? "[0-9a-f]{64}" : id.value().replaceAll("[^0-9A-Za-z]", ".{0,4}");
        try {
            return Pattern.compile("(?m)^0::/([^\"\\s]*" + own + "[^/\"\\s]*)")
                    .matcher(Files.readString(Path.of("/proc/" + pid + "/cgroup")))
                    .results()
                    .map(found -> prefix + found.group(1))
                    .filter(path -> Files.isDirectory(ROOT.resolve(path)))
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return ""; // it has ended
        }
    }
}
