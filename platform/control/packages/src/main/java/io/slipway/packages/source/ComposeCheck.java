package io.slipway.packages.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.packages.repository.TemplateFolder;
import io.slipway.packages.template.Site;
import io.slipway.packages.template.TemplatePackage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks Compose templates as an installed cluster would, with edge, the container network and policies.
 *
 * @param templates how many were checked
 */
public record ComposeCheck(int templates, List<Finding> findings) {
    /** The form of all errors of a translation. */
    private static final Pattern ERROR = Pattern.compile("(?s)[^:]*(?::([0-9]+))?(?::[0-9]+)?: (.*?)(?:; (.*))?");

    /** Checks those in a folder, with their default options. */
    public static ComposeCheck run(Path folder) throws IOException {
        List<PackageDefinition> packages = TemplateFolder.read(folder);
        Path within = TemplateFolder.within(folder);
        return new ComposeCheck(
                packages.size(),
                packages.stream()
                        .flatMap(one -> TemplatePackage.of(one).stream())
                        .flatMap(one -> findings(
                                one, within.resolve(one.template().source().file()))
                                .stream())
                        .toList());
    }

    private static List<Finding> findings(TemplatePackage compose, Path file) {
        try {
            ObjectNode group = compose.render(compose.id(null, null), null, Site.ASSUMED);
            GroupSpecs.apply(
                    new AppRequests().group(group, null),
                    Group.empty(PathId.ROOT, Instant.EPOCH),
                    Instant.EPOCH,
                    _ -> Optional.empty());
            return List.of();
        } catch (ValidationFailure e) {
            return e.violations().stream()
                    .map(one -> Finding.error(
                            file,
                            0,
                            "the scheduler refuses " + one.path() + ": " + one.message(),
                            "correct the template"))
                    .toList();
        } catch (CosmosException e) {
            Matcher parts = ERROR.matcher(e.error().data().path("cause").asText());
            return List.of(
                    parts.matches()
                            ? Finding.error(
                                    file,
                                    Integer.parseInt(Objects.requireNonNullElse(parts.group(1), "0")),
                                    parts.group(2),
                                    Objects.requireNonNullElse(parts.group(3), "correct the template"))
                            : Finding.error(file, 0, e.error().message(), "correct the template"));
        }
    }
}
