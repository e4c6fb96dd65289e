package io.slipway.access.enforcement;

import io.slipway.access.disk.DiskQuotas;
import io.slipway.access.names.NameGuard;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.policy.Policies;
import io.slipway.access.policy.Policy;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.teams.Teams;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.teams.UnixUser;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Routes;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.CallerRights;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.metrics.Meter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects policies with the requests and the workloads of a cluster. Thread-safe. */
public final class Enforcement {
    public static final List<Meter> METERS = List.of(
            Meter.counter("policy.refused", "Workloads in requests that a policy has refused, by kind.", "kind"),
            Meter.gauge("policy.enforced", "1 if policies are enforced, else 0."));

    /** The most paths with a policy at which developers can still add one. */
    private static final int PATHS_MAX = 50_000;

    private final Policies policies;
    private final Teams teams;
    private final NameGuard names;
    private final DiskQuotas disks;
    private final ChangeReview limits;
    private final Function<PathId, CompletableFuture<Inventory>> inventory;
    private final ComponentContext context;

    /**
     * @param limits further ones for apps and pods, which hold for all callers
     * @param inventory fails with {@code NotLeadingException} on a follower
     */
    public Enforcement(
            ComponentContext context,
            Policies policies,
            Teams teams,
            NameGuard names,
            DiskQuotas disks,
            ChangeReview limits,
            Function<PathId, CompletableFuture<Inventory>> inventory) {
        this.context = context;
        this.policies = policies;
        this.teams = teams;
        this.names = names;
        this.disks = disks;
        this.limits = limits;
        this.inventory = inventory;
        context.metrics().declare(METERS);
        context.metrics().gauge("policy.enforced", () -> policies.state().enforces() ? 1 : 0);
    }

    /** The part of the check that is about names in the network. */
    public NameGuard names() {
        return names;
    }

    Judge judge() {
        return new Judge(policies.state(), teams.view());
    }

    /**
     * Where browsers may run the pages of an app. Followers know it too.
     *
     * @param developed whether a person is a developer of an app
     */
    public PageOrigin pageOrigin(PathId app, Predicate<PathId> developed) {
        Judge judge = judge();
        if (!judge.policies().enforces() || !judge.separatesPages(app, developed)) {
            return new PageOrigin.Cluster();
        }
        return judge.teams()
                .unixUser(app)
                .<PageOrigin>map(
                        user -> new PageOrigin.Own("/" + TeamsView.topLevel(app), user.uid() - UnixUser.FIRST_UID))
                .orElseGet(PageOrigin.None::new);
    }

    /** Adds the check of policies to the requests that have passed the gate. */
    public HttpHandler inFrontOf(HttpHandler inside) {
        return request -> {
            Requester requester = request.attached(Requester.class).orElse(null);
            if (requester == null) {
                return inside.handle(request);
            }
            PolicyReview review = review(request, requester);
            return reviewed(inside, request, review)
                    .thenCompose(response -> review.unprepared().isEmpty()
                            ? CompletableFuture.completedFuture(response)
                            : prepare(requester.identity(), review.unprepared())
                                    .thenCompose(done -> reviewed(inside, request, review(request, requester)))
                                    .exceptionally(Routes::answerTo));
        };
    }

    private PolicyReview review(HttpRequest request, Requester requester) {
        return new PolicyReview(
                request.attached(ChangeReview.class).orElse(ChangeReview.NONE),
                requester,
                this::judge,
                () -> Assumption.of(request),
                names,
                disks,
                limits,
                kind -> context.metrics().count("policy.refused", "kind", kind));
    }

    private static CompletionStage<HttpResponse> reviewed(
            HttpHandler inside, HttpRequest request, PolicyReview review) {
        HttpRequest known = request.with(CallerRights.class, review);
        return inside.handle(
                        request.attached(ChangeReview.class).isPresent()
                                ? known.with(ChangeReview.class, review)
                                : known)
                .thenApply(response -> response instanceof HttpResponse.Full full && full.status() < 300
                        ? full.withWarnings(review.warnings())
                        : response);
    }

    private CompletableFuture<Void> prepare(Identity who, List<Workload> workloads) {
        List<PathId> developed = workloads.stream()
                .filter(one -> one.origin() == Workload.Origin.DEVELOPER)
                .map(Workload::path)
                .toList();
        CompletableFuture<Void> users = assignUsers(workloads.stream().map(Workload::path));
        return developed.isEmpty()
                ? users
                : users.thenCompose(done -> inventory.apply(PathId.ROOT))
                        .thenApplyAsync(present -> toConfine(who, developed, present))
                        .thenCompose(paths ->
                                policies.change(state -> new Policies.Changed<>(confined(state, paths), paths)))
                        .thenAccept(paths -> paths.forEach(path -> log(who, path.toString(), "confined")));
    }

    /** As much of the developer's path as has no workloads of admins, which would break at their next restart. */
    private List<PathId> toConfine(Identity who, List<PathId> developed, Inventory present) {
        Judge judge = judge();
        Set<PathId> taken = present.workloads().stream()
                .filter(other -> other.origin() != Workload.Origin.DEVELOPER)
                .map(Workload::path)
                .filter(other -> !judge.confines(other))
                .flatMap(other -> PolicyState.upwards(other).stream())
                .collect(Collectors.toSet());
        return developed.stream()
                .map(path -> PolicyState.upwards(path).stream()
                        .filter(above -> !above.isRoot() && who.mayChange(above) && !taken.contains(above))
                        .reduce(path, (lower, higher) -> higher))
                .distinct()
                .toList();
    }

    private static PolicyState confined(PolicyState state, List<PathId> paths) {
        if (state.policies().size() + paths.size() > PATHS_MAX) {
            throw new ApiError(409, PATHS_MAX + " paths have a policy, which is the limit; ask an admin for a team");
        }
        PolicyState next = state;
        for (PathId path : paths) {
            next = next.with(path, Policy::asConfined);
        }
        return next;
    }

    private CompletableFuture<Void> assignUsers(Stream<PathId> paths) {
        return CompletableFuture.allOf(
                paths.map(teams.view()::party).distinct().map(teams::assignUser).toArray(CompletableFuture<?>[]::new));
    }

    CompletableFuture<Report> report() {
        return inventory
                .apply(PathId.ROOT)
                .thenApplyAsync(present -> Report.of(present, judge()).withNames(names.report(present.root())));
    }

    /** Users are assigned first, so that no task is refused for the lack of one. */
    CompletableFuture<Report> change(Identity who, PolicyChange change) {
        return inventory.apply(PathId.ROOT).thenComposeAsync(present -> {
            Report expected = change.applyTo(judge(), present).answer();
            if (change.body().dryRun()) {
                return CompletableFuture.completedFuture(expected);
            }
            return assignUsers(expected.isolated().stream().map(Report.Isolated::path))
                    .thenCompose(done -> policies.change(state -> change.applyTo(judge().with(state), present)))
                    .thenApply(report -> {
                        log(who, change.body().path().orElse("/"), change.summary());
                        return report;
                    });
        });
    }

    /** Fails with an {@link ApiError} that lists the workloads which a new team at this path would affect. */
    public CompletableFuture<Void> checkTeam(PathId path) {
        return inventory.apply(path).thenAcceptAsync(present -> {
            Judge before = judge();
            Report report = Report.ofChange(
                    present.workloads(), before, before.with(before.policies().with(path, Policy::asConfined)));
            report.requireNoneRefused("Change them or run these commands first, or repeat this with --force.");
            if (!report.isolated().isEmpty()) {
                throw new ApiError(
                        409,
                        "nothing was changed, because "
                                + report.isolated().stream()
                                        .limit(Report.SHOWN_MAX)
                                        .map(one -> one.path().toString())
                                        .collect(Collectors.joining(", "))
                                + " would run as the team's user from the next start on."
                                + " Repeat this with --force, and restart them.");
            }
        });
    }

    private void log(Identity who, String path, String change) {
        context.events().log("policy-changed", "path", path, "change", change, "who", who.name());
    }

    /** Whether all that is deployed at this path has to obey a policy while they are enforced. */
    public boolean confines(PathId path) {
        return judge().confines(path);
    }
}
