package io.slipway.problems;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds apps of packages that run a {@link Pin} with a published vulnerability, or without support. */
record PinProblems(List<Pin> pins) {
    Optional<Finding> find(RunSpec spec, Instant now) {
        String name = spec.labels().get("DCOS_PACKAGE_NAME");
        if (name == null || !(spec instanceof AppDefinition app)) {
            return Optional.empty();
        }
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        String release = name + "@" + app.labels().get("DCOS_PACKAGE_VERSION");
        List<Pin> faulty = pins.stream()
                .filter(pin -> pin.user().equals(release) || (pin.user().equals(name) && uses(app, pin)))
                .filter(pin -> pin.fault(today).isPresent())
                .toList();
        if (faulty.isEmpty()) {
            return Optional.empty();
        }
        String id = app.id().toString();
        String cause = faulty.stream().flatMap(pin -> pin.fault(today).stream()).collect(Collectors.joining("; "))
                + (faulty.stream().allMatch(Pin::replaced) ? "" : "; upgrade Slipway first, or set another version");
        String update = "slipway package update " + name + " --app-id "
                + app.labels().getOrDefault("SLIPWAY_PACKAGE_GROUP", id);
        return Optional.of(new Finding(
                Problem.warning("package-outdated", id, cause, update).withPath(id),
                AppProblems.SOURCE,
                Duration.ZERO));
    }

    private static boolean uses(AppDefinition app, Pin pin) {
        return Optional.ofNullable(app.container())
                        .map(Container::docker)
                        .filter(docker -> docker.image().equals(pin.name()))
                        .isPresent()
                || app.fetch().stream()
                        .anyMatch(file ->
                                List.of(file.uri().split("^mvn:|[,?@#]")).contains(pin.name()));
    }
}
