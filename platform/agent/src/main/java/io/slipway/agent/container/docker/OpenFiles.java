package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives containers the limit of open files that processes get from the agent's unit; the defaults of engines range from
 * 1024 to a billion. An engine that may not raise its limit only says so when a container starts. Then the agent's own
 * limit is tried, and at last the engine's default. Thread-safe.
 */
final class OpenFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);
    private static final long DEFAULT = 1 << 20;
    private static final long OF_ENGINE = 0;

    private final long ofAgent;
    private volatile long accepted = DEFAULT;

    /** Creates and starts a container, and leaves none if the engine refuses a limit. */
    interface Launch<T> {
        /** @param limit adds the limit to the request */
        T with(Consumer<ObjectNode> limit) throws IOException;
    }

    OpenFiles(long ofAgent) {
        this.ofAgent = ofAgent;
    }

    static OpenFiles ofThisProcess() {
        return new OpenFiles(
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        ? Math.max(OF_ENGINE, unix.getMaxFileDescriptorCount())
                        : OF_ENGINE);
    }

    static boolean isRefusal(EngineException e) {
        return String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT).contains("rlimit");
    }

    <T> T launch(Launch<T> launch) throws IOException {
        return launch(launch, accepted);
    }

    /** Only a success is remembered: the engine may have refused a limit of the task's own. */
    private <T> T launch(Launch<T> launch, long limit) throws IOException {
        try {
            T started = launch.with(request -> add(request, limit));
            if (limit < accepted) {
                accepted = limit;
                LOG.info(
                        "the engine refuses {} open files; containers get {}",
                        DEFAULT,
                        limit == OF_ENGINE ? "its default" : limit);
            }
            return started;
        } catch (EngineException e) {
            if (limit == OF_ENGINE || !isRefusal(e)) {
                throw e;
            }
            return launch(launch, ofAgent < limit ? ofAgent : OF_ENGINE);
        }
    }

    private static void add(ObjectNode request, long limit) {
        if (limit != OF_ENGINE
                && !request.at("/HostConfig/Ulimits").findValuesAsText("Name").contains("nofile")) {
            request.withArray("/HostConfig/Ulimits")
                    .addObject()
                    .put("Name", "nofile")
                    .put("Soft", limit)
                    .put("Hard", limit);
        }
    }
}
