package io.slipway.scheduler.group;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Volume;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Warnings about volumes that are valid, but do not keep or protect data as their author may expect. Pure. */
final class VolumeRemarks {
    private VolumeRemarks() {}

    static List<Warning> on(AppDefinition app) {
        Container container = app.container();
        if (container == null) {
            return List.of();
        }
        List<Warning> remarks = new ArrayList<>();
        for (int i = 0; i < container.volumes().size(); i++) {
            Volume volume = container.volumes().get(i);
            String field = "/container/volumes(" + i + ")";
            if (volume instanceof Volume.Host host && isEmptyAtStart(app, container, host.hostPath())) {
                remarks.add(Warning.ineffective(
                        app.id(),
                        app.fetch().isEmpty() ? field : "", // an archive may have the folder
                        "hostPath '" + host.hostPath() + "' of " + app.id()
                                + " is in the sandbox, so each task gets a new, empty folder"
                                + (app.fetch().isEmpty() ? "" : " unless 'fetch' provides it")
                                + "; use 'persistent' in its place for data, or 'files' for a file of your machine"));
            } else if (volume instanceof Volume.External external) {
                String start = "external volume '" + external.name() + "' of " + app.id() + " ";
                harms(app, external).forEach(text -> remarks.add(Warning.ineffective(app.id(), field, start + text)));
                ignoredSize(external)
                        .ifPresent(text -> remarks.add(new Warning(
                                WarningCode.OTHER, start + text, app.id().toString(), "")));
            }
        }
        return List.copyOf(remarks);
    }

    private static boolean isEmptyAtStart(AppDefinition app, Container container, String path) {
        Container.Docker docker = container.docker();
        boolean named = docker != null
                && docker.parameters().stream().anyMatch(one -> one.key().equals("volume-driver"));
        Stream<String> provided = Stream.of(
                        container.volumes().stream()
                                .filter(one -> !(one instanceof Volume.Host))
                                .map(Volume::containerPath),
                        app.fetch().stream()
                                .map(one -> Objects.requireNonNullElse(
                                        one.destPath(), one.uri().replaceAll("[?#].*|.*/", ""))))
                .flatMap(some -> some);
        return !named && !top(path).matches("\\.*") && provided.noneMatch(one -> top(one).equals(top(path)));
    }

    /** The first name of a relative path; empty for an absolute one. */
    private static String top(String path) {
        return path.replaceFirst("^\\./", "").split("/", 2)[0];
    }

    private static List<String> harms(AppDefinition app, Volume.External volume) {
        List<String> remarks = new ArrayList<>();
        if (volume.driver().isEmpty()) {
            remarks.add("has no option dvdi/driver, so its options are ignored, and each node creates a local volume"
                    + " of its own; name a driver, or 'local'");
        }
        if (!volume.isLocal()
                && !volume.shared()
                && !volume.readOnly()
                && !DataUse.of(app).writesAlone()) {
            remarks.add("can get two writers, because the app has several instances; set \"shared\": true if that is"
                    + " meant");
        }
        return remarks;
    }

    private static Optional<String> ignoredSize(Volume.External volume) {
        String driver = volume.driver();
        return Optional.ofNullable(volume.size())
                .map(any -> driver.isEmpty() || driver.equals("local")
                        ? "has a size, which is ignored for local volumes"
                        : "has a size, which is ignored unless the driver '" + driver
                                + "' creates the volume and knows the option size");
    }
}
