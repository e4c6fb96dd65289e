package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Rules for containers and volumes. */
final class VolumeRules {
    /** The path becomes the name of a link in the sandbox. */
    private static final int PATH_BYTES_MAX = 200;

    private final AppDefinition app;
    private final Layout layout;
    private final List<Violation> violations = new ArrayList<>();

    private VolumeRules(AppDefinition app, Layout layout) {
        this.app = app;
        this.layout = layout;
    }

    static List<Violation> check(AppDefinition app, Layout layout) {
        VolumeRules rules = new VolumeRules(app, layout);
        Container container = app.container();
        if (container != null) {
            rules.docker(container);
            rules.volumes(container);
        }
        return rules.violations;
    }

    private void add(String path, String message) {
        violations.add(new Violation(path, message));
    }

    private void docker(Container container) {
        Container.Docker docker = container.docker();
        boolean dockerEngine = container.type() == Container.Type.DOCKER;
        if (docker == null) {
            if (dockerEngine) {
                violations.add(new Violation(
                        layout.engine(),
                        "not defined",
                        "not defined: the type DOCKER, which is the default, needs an image; without one use MESOS"));
            }
            return;
        }
        if (docker.image().isEmpty()) {
            add(layout.engine() + "/image", "must not be empty");
        }
        if (dockerEngine && docker.pullSecret() != null) {
            add(layout.engine() + "/pullConfig", "pullConfig is not supported with Docker containerizer");
        }
        if (!dockerEngine && docker.pullSecret() != null && !app.secrets().containsKey(docker.pullSecret())) {
            add(layout.engine() + "/pullConfig", "pullConfig.secret must refer to an existing secret");
        }
        if (!dockerEngine && !docker.parameters().isEmpty()) {
            add(layout.engine() + "/parameters", "must be empty");
        }
    }

    private void volumes(Container container) {
        List<Volume> volumes = container.volumes();
        for (int i = 0; i < volumes.size(); i++) {
            String path = layout.container() + "/volumes(" + i + ")";
            Volume volume = volumes.get(i);
            if (volume instanceof Volume.Persistent persistent) {
                persistent(path, persistent);
            } else if (volume instanceof Volume.Named named) {
                new NamedVolumeRules(app, !layout.equals(Layout.APP), violations)
                        .check(path, named, !app.images().isEmpty());
            } else if (volume.containerPath().isEmpty()) {
                add(path + "/containerPath", "must not be empty");
            } else if (volume instanceof Volume.External && isDots(volume.containerPath())) {
                add(path + "/containerPath", "can not be one of (.,..)");
            }
            if (volume instanceof Volume.Host host && host.hostPath().isEmpty()) {
                add(path + "/hostPath", "must not be empty");
            }
            if (volume instanceof Volume.Secret secret && !app.secrets().containsKey(secret.secret())) {
                add(path, "volume.secret must refer to an existing secret");
            }
        }
        List<String> names = new ArrayList<>();
        for (Volume volume : volumes) {
            if (volume instanceof Volume.External external && external.name() != null) {
                names.add(Objects.requireNonNull(external.name()));
            }
        }
        if (names.stream().distinct().count() < names.size()) {
            add(layout.container() + "/volumes", "Volume names must be unique");
        }
        List<String> paths = container.persistentVolumes().stream()
                .map(Volume::containerPath)
                .toList();
        if (paths.stream().distinct().count() < paths.size()) {
            add(layout.container() + "/volumes", "persistent volumes must have different containerPaths");
        }
    }

    private static boolean isDots(String path) {
        return path.equals(".") || path.equals("..");
    }

    private void persistent(String path, Volume.Persistent volume) {
        String at = volume.containerPath();
        if (at.isEmpty() || isDots(at)) {
            add(path + "/containerPath", at.isEmpty() ? "must not be empty" : "can not be one of (.,..)");
        }
        if (volume.absolute() && !app.images().isEmpty()) {
            absolutePath(path + "/containerPath", at);
        } else if (at.contains("/")) {
            violations.add(new Violation(
                    path + "/containerPath",
                    "value must not contain \"/\"",
                    "value must not contain \"/\": expected a name in the sandbox, such as data, or with an image an"
                            + " absolute path, such as /data"));
        }
        checkDisk(path + "/persistent", volume, violations);
    }

    private void absolutePath(String field, String path) {
        if (path.equals("/")
                || path.contains("\0")
                || Stream.of(path.split("/")).anyMatch(VolumeRules::isDots)) {
            add(field, "got '" + path + "', expected a folder below /, without . or .., such as /var/lib/data");
        } else if (path.getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX) {
            add(field, "expected a path of at most " + PATH_BYTES_MAX + " bytes");
        } else if (Objects.requireNonNull(app.container()).volumes().stream()
                .anyMatch(other -> !(other instanceof Volume.Persistent)
                        && other.containerPath().equals(path))) {
            add(field, "another volume is at '" + path + "' too; keep one of them");
        }
    }

    /** The rules for the size and the disk of a persistent volume, of an app or a pod. */
    static void checkDisk(String info, Volume.Persistent volume, List<Violation> violations) {
        BiConsumer<String, String> add = (path, message) -> violations.add(new Violation(path, message));
        if (volume.size() <= 0) {
            add.accept(info + "/size", "got " + volume.size() + ", expected more than 0");
        }
        ResourceRules.check(info + "/size", (double) volume.size(), violations);
        Long max = volume.maxSize();
        if (max != null && volume.type() != Volume.DiskType.MOUNT) {
            add.accept(info, "Only mount volumes can have maxSize");
        }
        if (max != null && max <= volume.size()) {
            add.accept(info, "Max size must be larger than size");
        }
        if (volume.type() == Volume.DiskType.ROOT && !volume.constraints().isEmpty()) {
            add.accept(info, "Constraints on root volumes are not supported");
        }
        for (int i = 0; i < volume.constraints().size(); i++) {
            Constraint constraint = volume.constraints().get(i);
            boolean known = constraint.operator() == Constraint.Operator.LIKE
                    || constraint.operator() == Constraint.Operator.UNLIKE;
            if (!constraint.field().equals("path") || !known) {
                add.accept(info + "/constraints(" + i + ")", "Operator must be one of LIKE, UNLIKE");
            } else {
                String problem = ConstraintRules.regexProblem(constraint.value());
                if (problem != null) {
                    add.accept(info + "/constraints(" + i + ")", problem);
                }
            }
        }
    }

    /**
     * A change may add persistent volumes, or drop some, whose data stays. Both at once would give a path that was
     * corrected an empty volume, and a definition without any has probably left them out by mistake.
     */
    static List<Violation> checkChange(String path, RunSpec before, RunSpec after) {
        boolean adds = withoutSizes(after).containsAll(withoutSizes(before));
        boolean drops = withoutSizes(before).containsAll(withoutSizes(after))
                && (after.isResident() || !DataUse.of(after).named().isEmpty());
        return adds || drops
                ? List.of()
                : List.of(new Violation(
                        path,
                        "Services with persistent volumes configured may not change their volumes so"
                                + " that data stays behind."
                                + " To move it to another path, give it a name with 'slipway volume"
                                + " name', and mount that."
                                + " To go on without it, remove the service without --wipe, and create"
                                + " it again: its data is kept."));
    }

    private static List<Volume.Persistent> withoutSizes(RunSpec app) {
        return app.persistentVolumes().stream()
                .map(volume -> new Volume.Persistent(
                        volume.containerPath(), volume.type(), 0, null, volume.profileName(), volume.constraints()))
                .toList();
    }
}
