package io.slipway.universe.jenkins;

import io.slipway.http.HttpTransport;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.framework.Environment;
import io.slipway.universe.framework.FrameworkTask;
import io.slipway.universe.framework.Program;
import io.slipway.universe.jenkins.http.PoolApi;
import java.net.URI;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The program: reads the settings from its environment, serves the API and runs the pool. */
public final class JenkinsAgents {
    private static final Logger LOG = LoggerFactory.getLogger(JenkinsAgents.class);

    private JenkinsAgents() {}

    /** Runs until the process is stopped. */
    public static void main(String[] args) throws InterruptedException {
        Program.run(JenkinsAgents::start);
    }

    private static void start(Environment environment) {
        PoolSettings settings = PoolSettings.of(environment);
        LOG.info("{}", settings);
        ThreadEventLoop loop = new ThreadEventLoop("pool", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
        FrameworkTask task = settings.task();
        AgentPool.Network network = new AgentPool.Network() {
            private final HttpTransport transport = task.cluster();

            @Override
            public HttpTransport to(URI controller) {
                return FrameworkTask.server(controller);
            }

            @Override
            public HttpTransport frontDoor() {
                return transport;
            }
        };
        AgentPool pool =
                new AgentPool(settings, loop, Ids.secure(), StateFormat.file(settings.data()), network, task::gateway);
        Metrics metrics = new Metrics();
        PoolMetrics.register(metrics, pool, loop.clock());
        HttpServer.start(
                HttpServerConfig.on(task.listensOn(), task.port(), Set.of(task.host())),
                task.guard(PoolApi.of(pool, metrics), PoolApi::isForAgents));
        pool.start();
        Program.onStop(environment, pool::shutDown, "some nodes may not have been deleted at their controller");
    }
}
