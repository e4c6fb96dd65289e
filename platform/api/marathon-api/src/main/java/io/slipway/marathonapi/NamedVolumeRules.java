package io.slipway.marathonapi;

import java.util.List;
import java.util.stream.Stream;

/** The rules for mounts of named volumes, in apps, pods and jobs. */
record NamedVolumeRules(RunSpec spec, boolean isJob, List<ValidationFailure.Violation> violations) {
    /** @param at the path of the volume in the definition */
    void check(String at, Volume.Named mount, boolean hasImage) {
        name(at + "/named/name", mount.volume().name());
        if (mount.volume().size() <= 0) {
            add(at + "/named/size", "got " + mount.volume().size() + ", expected more than 0");
        }
        String path = mount.containerPath();
        if (!path.matches(hasImage ? "/+[^/\\x00][^\\x00]*" : "[^/\\x00]+")
                || Stream.of(path.split("/")).anyMatch(part -> part.matches("\\.\\.?"))) {
            add(
                    at,
                    "is mounted at '" + path + "'; expected "
                            + (hasImage ? "an absolute path, such as /data" : "a name in the sandbox, such as data"));
        }
        if (mount.readOnly() && !hasImage) {
            add(at, "can only be read-only for a task with an image");
        }
        if (spec.scheduling().everyNode()) {
            add(at, "is on one node, so it cannot be used with everyNode");
        }
        if (mount.isExclusive()
                && (isJob
                        || spec.instances() > 1
                        || (spec.autoscale() != null && spec.autoscale().max() > 1))) {
            add(
                    at + "/named/shared",
                    (isJob ? "runs of a job" : "several instances") + " would write to '"
                            + mount.volume().name()
                            + "' beside others; set shared to true if the program allows that (in the short"
                            + " form NAME:PATH:shared"
                            + (isJob ? "" : ", under Compose deploy.replicas") + "), or mount it read-only");
        }
    }

    private void name(String at, String name) {
        if (!NamedVolume.isValid(name)) {
            add(at, "got '" + name + "', " + NamedVolume.RULE);
        } else if (name.startsWith("/")
                && (spec.id().isRoot() || !spec.id().parent().isWithin(NamedVolume.groupOf(name)))) {
            add(
                    at,
                    name + " belongs to the group " + NamedVolume.groupOf(name) + ", and " + spec.id()
                            + " is not within it");
        }
    }

    private void add(String at, String message) {
        violations.add(new ValidationFailure.Violation(at, message));
    }
}
