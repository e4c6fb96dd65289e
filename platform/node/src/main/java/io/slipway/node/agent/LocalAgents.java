package io.slipway.node.agent;

import io.slipway.agent.Agent;
import io.slipway.agent.AgentConfig;
import io.slipway.agent.AgentException;
import io.slipway.agent.container.docker.SharedGateway;
import io.slipway.agent.container.process.NodeFolders;
import io.slipway.agent.fetch.ArtifactsTaskFetcher;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.FetcherConfig;
import io.slipway.artifacts.cache.CacheLimits;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.Home;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.ProcessContext;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The agents of a process. They share one artefact fetcher with its cache.
 *
 * @param agents in the order of their configurations
 */
public record LocalAgents(List<Agent> agents) {
    private static final int FETCHES_AT_ONCE = 4;

    /** Tasks whose files wait to be fetched. For any more the fetch fails, and their frameworks start them again. */
    private static final int FETCHES_WAITING = 10_000;

    /** Copies the list. */
    public LocalAgents {
        agents = List.copyOf(agents);
    }

    /**
     * Starts agents. They register with the master later, in the background.
     *
     * @param cache limits of the artefact cache
     * @param events where agents report what happens to them and their tasks
     * @param gateway creates an agent's connection to the master, on the agent's event loop
     * @param frontDoor where tasks reach the masters' API
     * @param stopTasks whether tasks are stopped with the process
     * @param names through which containers reach a cluster on loopback
     */
    public static LocalAgents start(
            ProcessContext process,
            Home home,
            List<AgentConfig> configs,
            CacheLimits cache,
            Optional<JavaSource> javaSource,
            EventLog events,
            Function<EventLoop, AgentGateway> gateway,
            URI frontDoor,
            boolean stopTasks,
            Optional<SharedGateway> names,
            TaskNetworks networks) {
        Closers closers = process.closers();
        Fetcher fetcher = closers.add(
                "fetcher",
                Fetcher.open(
                        FetcherConfig.of(
                                        home.resolve("cache"),
                                        process.distribution().repository())
                                .withLimits(cache),
                        process.clock(),
                        process.ids()));
        ExecutorService threads = new ThreadPoolExecutor(
                FETCHES_AT_ONCE,
                FETCHES_AT_ONCE,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(FETCHES_WAITING),
                LocalAgents::fetchThread);
        closers.onClose("fetch threads", threads::shutdownNow);
        Map<String, String> environment = TaskPrograms.provide(home, process.distribution(), System.getenv());
        List<Agent> agents = new ArrayList<>();
        for (AgentConfig config : configs) {
            ComponentContext context = process.component("agent-" + agents.size(), events);
            Agent agent = start(() -> Agent.start(
                    config,
                    context,
                    gateway.apply(context.loop()),
                    new ArtifactsTaskFetcher(fetcher, threads, javaSource, frontDoor),
                    environment,
                    folders(home, process.distribution()),
                    names,
                    networks));
            closers.onClose("agent " + config.hostname(), () -> agent.close(stopTasks));
            agents.add(agent);
        }
        return new LocalAgents(agents);
    }

    /** Parts of the home may be links to other disks. */
    private static NodeFolders folders(Home home, Distribution distribution) {
        return new NodeFolders(
                Stream.of("", "agents", "cache", "logs").map(home::resolve).toList(),
                List.of(home.resolve("bin"), home.resolve("cache/java"), distribution.root()));
    }

    private static Agent start(Supplier<Agent> agent) {
        try {
            return agent.get();
        } catch (AgentException e) {
            throw new NodeException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Thread fetchThread(Runnable task) {
        Thread thread = new Thread(task, "fetch");
        thread.setDaemon(true);
        return thread;
    }
}
