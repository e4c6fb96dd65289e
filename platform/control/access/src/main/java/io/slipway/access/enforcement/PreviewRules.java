package io.slipway.access.enforcement;

import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Owners;
import io.slipway.access.policy.Baseline;
import io.slipway.access.policy.Permit;
import io.slipway.access.policy.Power;
import io.slipway.access.policy.Wish;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a preview may have of its team. Its code is not reviewed, so it gets no secret, volume or power that leads to
 * production unless a rule shares that with previews. Pure.
 */
record PreviewRules(Judge judge) {

    /** These give access to nothing of other tasks. */
    private static final Set<Power> HARMLESS =
            Set.of(Power.BUILD_IMAGES, Power.PRIORITY, Power.PROTECTED, Power.UNLIMITED);

    /** @throws ApiError 403 if an app, pod or job in a preview asks for more, or its caller may only change previews */
    void check(Identity who, RunSpec spec, List<Wish> wishes) {
        PathId preview = judge.teams().preview(spec.id()).orElse(null);
        if (preview == null) {
            if (who.preview()) {
                throw new ApiError(
                        403,
                        "this token is for a preview, and " + spec.id() + " is in none; use 'slipway apply --preview'");
            }
            return;
        }
        Stream<Wish> volumes = DataUse.of(spec).named().keySet().stream()
                .filter(volume -> !NamedVolume.groupOf(volume).isWithin(preview))
                .map(volume -> new Wish("the volume " + volume, Permit.of(Power.PREVIEW_POWERS)));
        refusal(
                        spec.id(),
                        Stream.concat(wishes.stream(), volumes).toList(),
                        spec.secrets().values())
                .ifPresent(why -> {
                    throw new ApiError(403, why);
                });
    }

    /** Why a workload that counts as a preview may not have these. Outside a preview it has no secret of its own. */
    Optional<String> refusal(PathId path, List<Wish> wishes, Collection<String> secrets) {
        Optional<PathId> own = judge.teams().preview(path);
        Stream<Wish> foreign = secrets.stream()
                .filter(secret -> own.filter(Owners.ofSecret(secret)::isWithin).isEmpty())
                .sorted()
                .map(secret -> new Wish("secrets", new Permit(Power.PREVIEW_SECRET, secret)));
        Stream<Wish> powers = wishes.stream()
                .filter(wish -> !HARMLESS.contains(wish.permit().power()) && !Baseline.allows(wish.permit()))
                .map(wish -> new Wish(wish.field(), Permit.of(Power.PREVIEW_POWERS)));
        List<Wish> refused = Stream.concat(foreign, powers)
                .filter(wish -> !judge.policies().allows(path, wish.permit()))
                .distinct()
                .toList();
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of("the policy of " + path + " refuses "
                        + refused.stream().map(Wish::toString).collect(Collectors.joining("; "))
                        + ". An admin shares that with all previews of the team by the rule 'allow "
                        + refused.get(0).permit() + "' in a folder, or with: "
                        + Wish.command(PathId.ROOT.childTowards(path), refused));
    }
}
