package io.slipway.node.master;

import io.slipway.access.http.AuthApi;
import io.slipway.access.secrets.Secrets;
import io.slipway.admission.JoinApi;
import io.slipway.autoscale.AutoscaleApi;
import io.slipway.dns.http.MesosDnsApi;
import io.slipway.dns.http.NodesApi;
import io.slipway.events.EventsApi;
import io.slipway.http.HttpHandler;
import io.slipway.http.ProcessPage;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.jobs.http.JobsApi;
import io.slipway.master.health.HealthApi;
import io.slipway.master.http.MasterHttp;
import io.slipway.master.view.AgentVersions;
import io.slipway.membership.FormatApi;
import io.slipway.membership.LogMembership;
import io.slipway.membership.MastersApi;
import io.slipway.node.frontdoor.AboutApi;
import io.slipway.node.frontdoor.AgentsApi;
import io.slipway.node.frontdoor.IndexPage;
import io.slipway.node.frontdoor.PrefixRouter;
import io.slipway.node.frontdoor.ServiceAuthorization;
import io.slipway.node.frontdoor.TaskSecrets;
import io.slipway.node.output.DiagnosticsApi;
import io.slipway.node.output.LogsApi;
import io.slipway.node.output.NestedContainers;
import io.slipway.node.process.Distribution;
import io.slipway.overview.OverviewApi;
import io.slipway.overview.Sources;
import io.slipway.packages.http.CosmosHandler;
import io.slipway.replication.raft.LogTls;
import io.slipway.routing.EndpointsApi;
import io.slipway.routing.ServiceProxy;
import io.slipway.routing.TrafficApi;
import io.slipway.runtime.version.Build;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.services.http.ServicesApi;
import io.slipway.ui.UiPages;
import io.slipway.vips.VipsApi;
import java.util.List;

/** All components of a master, each with its wiring. A component that is not in this list is not served. */
public final class Components {
    private static final Component PROCESS = Component.of("process", "/system/process")
            .serves("GET", "/system/process", Need.VIEW, "this process")
            .followers("", "/system/process", Follower.HERE);

    /** If the prefix of one component is below that of another, the longer one comes first. */
    static final List<Wiring> ALL = List.of(
            Wiring.withoutPrefix(
                            MasterHttp.COMPONENT,
                            context -> context.log()
                                    .inFrontOf(context.controlPlane().mesosApi()))
                    .withLifecycle(
                            controlPlane -> controlPlane.master().health(),
                            controlPlane -> controlPlane.master().close()),
            Wiring.fullPath(MarathonApi.COMPONENT, Components::marathon)
                    .withLifecycle(
                            controlPlane -> controlPlane.scheduler().health(),
                            controlPlane -> controlPlane.scheduler().close()),
            Wiring.withoutPrefix(MarathonApi.SERVICE, Components::marathon),
            Wiring.fullPath(
                            CosmosHandler.COMPONENT,
                            context -> context.controlPlane().packages().handler())
                    .withLifecycle(
                            controlPlane -> controlPlane.packages().health(),
                            controlPlane -> controlPlane.packages().close()),
            Wiring.fullPath(JobsApi.COMPONENT, Components::jobs)
                    .withLifecycle(
                            controlPlane -> controlPlane.jobs().health(),
                            controlPlane -> controlPlane.jobs().close()),
            Wiring.withoutPrefix(JobsApi.SERVICE, Components::jobs),
            Wiring.fullPath(
                    AutoscaleApi.COMPONENT,
                    context -> context.controlPlane().autoscaling().api()),
            Wiring.fullPath(ServiceProxy.COMPONENT, Components::services),
            Wiring.fullPath(
                    ServicesApi.COMPONENT,
                    context -> context.controlPlane().services().api()),
            Wiring.fullPath(
                    Secrets.COMPONENT,
                    context -> new TaskSecrets(
                            context.controlPlane().master()::runs,
                            context.controlPlane().secrets().api())),
            Wiring.fullPath(
                    AuthApi.COMPONENT, context -> context.controlPlane().auth().api()),
            Wiring.fullPath(MastersApi.COMPONENT, context -> masters(context.controlPlane())),
            Wiring.fullPath(
                    FormatApi.COMPONENT,
                    context -> new FormatApi(
                            context.controlPlane().log(),
                            () -> context.controlPlane()
                                    .master()
                                    .view()
                                    .thenApply(view -> AgentVersions.problems(view, Build.VERSION)))),
            Wiring.fullPath(
                    JoinApi.COMPONENT,
                    context -> context.joinApi().<HttpHandler>map(api -> api).orElse(PrefixRouter.NOT_FOUND)),
            Wiring.withoutPrefix(
                    DiagnosticsApi.COMPONENT,
                    context -> new DiagnosticsApi(
                            context.controlPlane().home().resolve("diagnostics"),
                            context.door(),
                            context.controlPlane().shared().clock())),
            Wiring.withoutPrefix(
                    HealthApi.COMPONENT, context -> context.controlPlane().health(context.agents())),
            Wiring.withoutPrefix(
                    EventsApi.COMPONENT,
                    context -> new EventsApi(context.controlPlane().events())),
            Wiring.fullPath(PROCESS, context -> new ProcessPage()),
            Wiring.fullPath(AboutApi.COMPONENT, Components::about),
            Wiring.fullPath(AgentsApi.COMPONENT, context -> new AgentsApi(context.agents(), new NestedContainers())),
            Wiring.fullPath(LogsApi.COMPONENT, Components::logs),
            Wiring.withoutPrefix(
                    MesosDnsApi.COMPONENT,
                    context -> context.controlPlane().names().api()),
            Wiring.fullPath(
                    NodesApi.COMPONENT,
                    context -> new NodesApi(context.controlPlane().names()::zone)),
            Wiring.fullPath(
                    VipsApi.COMPONENT, context -> context.controlPlane().vips().api()),
            Wiring.fullPath(
                    EndpointsApi.COMPONENT,
                    context -> context.controlPlane().traffic().endpoints()),
            Wiring.fullPath(
                    TrafficApi.COMPONENT,
                    context -> context.controlPlane().traffic().reports()),
            Wiring.fullPath(OverviewApi.COMPONENT, Components::overview),
            Wiring.fullPath(UiPages.COMPONENT, context -> new UiPages()),
            Wiring.fullPath(IndexPage.COMPONENT, context -> new IndexPage()));

    /** For all their paths: who may use them, what a follower does, and their names in the metrics. */
    public static final PathTable PATHS =
            new PathTable(ALL.stream().map(Wiring::component).toList());

    private Components() {}

    /** Sends each request to the component that serves its path. */
    static HttpHandler router(Wiring.Context context) {
        PrefixRouter router = new PrefixRouter();
        for (Wiring wiring : ALL) {
            HttpHandler handler = wiring.handler().apply(context);
            wiring.component().prefixes().forEach(prefix -> router.add(prefix, handler, wiring.fullPath()));
        }
        return context.writes().inFrontOf(router);
    }

    private static MastersApi masters(ControlPlane controlPlane) {
        return new MastersApi(LogMembership.of(controlPlane.log()), controlPlane.leadership());
    }

    private static HttpHandler marathon(Wiring.Context context) {
        return masters(context.controlPlane()).inFrontOf(context.controlPlane().marathonApi());
    }

    private static HttpHandler jobs(Wiring.Context context) {
        ControlPlane controlPlane = context.controlPlane();
        return new JobsApi(
                controlPlane.jobs(),
                controlPlane.shared().metrics(),
                Distribution.VERSION,
                controlPlane.config().frontDoor().toString());
    }

    private static HttpHandler logs(Wiring.Context context) {
        ControlPlane controlPlane = context.controlPlane();
        return new LogsApi(
                controlPlane.master(),
                context.agents()::find,
                context.log().files(),
                controlPlane.shared().clock());
    }

    private static HttpHandler overview(Wiring.Context context) {
        ControlPlane controlPlane = context.controlPlane();
        Sources sources = new Sources(
                controlPlane.scheduler()::snapshot,
                controlPlane.scheduler()::onSnapshot,
                controlPlane.master()::view,
                controlPlane.jobs()::read,
                controlPlane.events(),
                context.writes(),
                context.door());
        return new OverviewApi(controlPlane.shared(), sources, context.leader());
    }

    private static HttpHandler about(Wiring.Context context) {
        ControlPlane controlPlane = context.controlPlane();
        return new AboutApi(
                controlPlane.auth()::cluster,
                controlPlane.auth().isOn(),
                context.tls(),
                () -> controlPlane.log().members().size() > 1,
                () -> controlPlane.config().logTls().flatMap(LogTls::certificateEnd));
    }

    private static HttpHandler services(Wiring.Context context) {
        ControlPlane controlPlane = context.controlPlane();
        return controlPlane
                .traffic()
                .reporting(new ServiceProxy(
                        controlPlane.scheduler().endpoints(),
                        new ServiceAuthorization(controlPlane.auth().visitors()),
                        controlPlane.shared().clock(),
                        context.tls()));
    }
}
